package io.quorate.server.users;

import io.quorate.api.internal.DurableFiles;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps the revision of the users of {@code default} in a file, if the cluster has namespaces. A restarted node serves
 * those before it has applied the end of its log, and must not take the users that it lacks for an open cluster.
 */
@Singleton
@Replicated
final class SavedUsersRevision implements NodeService {

    static final String FILE = "users-revision";

    private static final long RETRY_MILLIS = 1_000;

    private final Path folder;
    private final StoredUsers users;
    private final LocalCatalog catalog;
    private final RecurringTask saving;

    private volatile long saved;

    SavedUsersRevision(NodeConfig config, StoredUsers users, LocalCatalog catalog, Scheduler scheduler) {
        this.folder = config.dataDirectory();
        this.users = users;
        this.catalog = catalog;
        this.saving = new RecurringTask(
                scheduler, RETRY_MILLIS, () -> CompletableFuture.supplyAsync(this::save, scheduler::blocking));
    }

    /** It comes before the namespaces, and before the first read of the users. */
    @Override
    public Phase phase() {
        return Phase.NETWORK;
    }

    @Override
    public void start() {
        saved = load(folder.resolve(FILE));
        users.remember(saved);
        users.onChange(this::saveIfDue);
        catalog.onChange(this::saveIfDue);
    }

    private void saveIfDue() {
        if (catalog.known().getNamespacesCount() > 0) {
            saving.runWithin(0);
        }
    }

    private long save() {
        long revision = users.revisionToRemember();
        if (revision != saved && new NodeFolder(folder).hasLog()) {
            try {
                DurableFiles.write(folder.resolve(FILE), revision + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            saved = revision;
        }
        return RecurringTask.IDLE;
    }

    /** A damaged file stands for a revision that no copy has. */
    private static long load(Path file) {
        try {
            return Files.exists(file) ? Long.parseLong(Files.readString(file).strip()) : 0;
        } catch (IOException | NumberFormatException e) {
            return Long.MAX_VALUE;
        }
    }
}
