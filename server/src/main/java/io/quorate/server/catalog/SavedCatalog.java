package io.quorate.server.catalog;

import com.google.common.hash.Hashing;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.internal.DurableFiles;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's copy of the catalog in a file. A restarted node applies the end of its log only once
 * {@code default} has a leader, and its namespaces must not wait for that.
 *
 * <p>The file has one line: the catalog in Base64, a space, and the CRC-32C of that text.
 */
@Singleton
@Replicated
public final class SavedCatalog implements NodeService {
    static final String FILE = "catalog";

    private static final Logger LOG = LoggerFactory.getLogger(SavedCatalog.class);
    private static final long RETRY_MILLIS = 1_000;

    private final Path folder;
    private final LocalCatalog catalog;
    private final RecurringTask saving;
    private final RecurringTask confirming;
    private volatile NamespaceCatalog loaded = NamespaceCatalog.getDefaultInstance();

    public SavedCatalog(NodeConfig config, LocalCatalog catalog, Scheduler scheduler) {
        this.folder = config.dataDirectory();
        this.catalog = catalog;
        this.saving = new RecurringTask(
                scheduler, RETRY_MILLIS, () -> CompletableFuture.supplyAsync(this::save, scheduler::blocking));
        this.confirming = new RecurringTask(
                scheduler, RETRY_MILLIS, () -> catalog.read().thenApply(current -> RecurringTask.IDLE));
    }

    /** It comes before the other readers of the catalog. */
    @Override
    public Phase phase() {
        return Phase.NETWORK;
    }

    @Override
    public void start() {
        catalog.onChange(() -> {
            saving.runWithin(0);
            confirm();
        });
        load(folder.resolve(FILE)).ifPresent(saved -> {
            loaded = saved;
            catalog.assume(saved);
        });
    }

    /** Has the catalog read, with retries, unless it {@link LocalCatalog#isConfirmed}. */
    public void confirm() {
        if (!catalog.isConfirmed()) {
            confirming.runWithin(0);
        }
    }

    /** The copy that the node had before this start; an empty one if it had none. */
    public NamespaceCatalog beforeStart() {
        return loaded;
    }

    private long save() {
        if (new NodeFolder(folder).hasLog()) {
            try {
                store(folder.resolve(FILE), catalog.known());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return RecurringTask.IDLE;
    }

    static void store(Path file, NamespaceCatalog catalog) throws IOException {
        DurableFiles.write(file, lineOf(Base64.getEncoder().encodeToString(catalog.toByteArray())));
    }

    private static String lineOf(String encoded) {
        return encoded + " " + Hashing.crc32c().hashString(encoded, StandardCharsets.UTF_8) + "\n";
    }

    /** The copy in a stopped node's folder; an empty one if it has none. */
    public static NamespaceCatalog in(Path folder) {
        return load(folder.resolve(FILE)).orElse(NamespaceCatalog.getDefaultInstance());
    }

    /** Empty if the file is missing or damaged. */
    static Optional<NamespaceCatalog> load(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String line = Files.readString(file);
            String encoded = line.split(" ", 2)[0];
            if (!line.equals(lineOf(encoded))) {
                throw new IOException("its checksum is wrong");
            }
            return Optional.of(NamespaceCatalog.parseFrom(Base64.getDecoder().decode(encoded)));
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read ({}), so namespaces may wait until default has a leader", file, e.getMessage());
            return Optional.empty();
        }
    }
}
