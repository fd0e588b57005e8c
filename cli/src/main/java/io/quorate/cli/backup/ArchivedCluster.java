package io.quorate.cli.backup;

import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.Heartbeat;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.LoggedCommand;
import io.quorate.backup.restore.Reach;
import io.quorate.backup.restore.StateRestore;
import io.quorate.cli.command.Warning;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.backup.NamespaceArchive;
import io.quorate.server.catalog.CatalogInBackup;
import io.quorate.server.placement.RestoredCatalog;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The state of a cluster at one point of its scheduled backups, rebuilt into files. */
public final class ArchivedCluster {
    private final Archive ofDefault;
    private final RestorePoint asked;
    private final ArchiveOptions options;
    private final Path scratch;
    private final PrintWriter err;
    private final NamespaceState first;

    /** Rebuilds {@code default}, or an application's group. */
    public ArchivedCluster(Archive ofDefault, RestorePoint asked, ArchiveOptions options, Path scratch, PrintWriter err)
            throws IOException {
        this.ofDefault = ofDefault;
        this.asked = asked;
        this.options = options;
        this.scratch = scratch;
        this.err = err;
        this.first = rebuild(ofDefault, asked);
    }

    public BackupFile backup() {
        return first.backup();
    }

    public Reach reach() {
        return first.reach();
    }

    /** Rebuilds a server's further namespaces on demand. */
    public NamespaceState.Source namespaces() throws IOException {
        NamespaceCatalog catalog = CatalogInBackup.read(backup());
        ClusterArchives archives = new ClusterArchives(ofDefault, catalog);
        RestorePoint point = asked instanceof RestorePoint.Position ? endOfFirst() : asked;
        for (Archive archive : archives.unlisted()) {
            if (hasSnapshotBy(archive, point)) {
                Warning.print(
                        err,
                        archive.id()
                                + " is of a namespace that the backups of default do not list yet; once the cluster runs, restore it by 'quorate namespace create --from'");
            }
        }
        return saved -> {
            Archive archive = archives.placeOf(saved);
            return NamespaceState.hasServed(saved, catalog) || hasSnapshotBy(archive, point)
                    ? Optional.of(rebuild(archive, point))
                    : Optional.empty();
        };
    }

    /** A position counts in one group. For the others, it means the last moment at which that group stood there. */
    private RestorePoint endOfFirst() throws IOException {
        List<LogName> next = new ArrayList<>();
        ofDefault.listLog(first.position() + 1, name -> {
            next.add(name);
            return false;
        });
        if (next.isEmpty()) {
            return RestorePoint.LATEST;
        }
        List<LoggedCommand> commands = new ArrayList<>();
        if (next.get(0).continues(first.position())) {
            try (OpenArchive open = options.open(ofDefault, err)) {
                open.reader().readAll(next, object -> commands.addAll(object.commands()));
            }
        }
        long millis = commands.stream()
                .filter(each -> each.position() > first.position())
                .map(each -> each.timeMillis() - 1)
                .findFirst()
                .orElse(backup().info().timeMillis());
        return new RestorePoint.Time(Instant.ofEpochMilli(millis));
    }

    /**
     * Of a namespace's archives in a cluster, and in those from which that was restored, keeps the one for a point. A
     * restore into any other cluster may be a trial, and so replaces nothing.
     */
    public static List<Archive> current(List<Archive> archives, String cluster, RestorePoint point) throws IOException {
        List<Archive> kept = new ArrayList<>(archives);
        for (Archive own : archives) {
            if (own.id().cluster().equals(cluster)) {
                Archive chosen = own;
                for (Archive earlier : originsOf(own, archives)) {
                    if (hasSnapshotBy(chosen, point)) {
                        kept.remove(earlier);
                    } else {
                        kept.remove(chosen);
                        chosen = earlier;
                    }
                }
            }
        }
        return kept;
    }

    /** The archive from which one was restored, then the origin of that, and so on. */
    private static List<Archive> originsOf(Archive restored, List<Archive> archives) {
        List<Archive> origins = new ArrayList<>();
        for (Archive each : archives) {
            Optional<Long> next =
                    idOf(each).map(id -> RestoredCatalog.newId(id, restored.id().cluster()));
            if (next.isPresent() && next.equals(idOf(restored))) {
                origins.add(each);
                origins.addAll(originsOf(each, archives));
            }
        }
        return origins;
    }

    private static Optional<Long> idOf(Archive archive) {
        return NamespaceArchive.of(archive.id()).map(NamespaceArchive::id);
    }

    private static boolean hasSnapshotBy(Archive archive, RestorePoint point) throws IOException {
        return archive.snapshots().stream().anyMatch(name -> point.includes(name.position(), name.timeMillis()));
    }

    private NamespaceState rebuild(Archive archive, RestorePoint point) throws IOException {
        Path file = scratch.resolve(archive.id().history() + ".backup");
        StateRestore.Result result;
        try (StagedFile staged = new StagedFile(file);
                OpenArchive open = options.open(archive, err)) {
            result = open.save(point, staged);
        }
        // A change of engine is no command, so it is neither in the log nor a reason for a
        // snapshot.
        String engine = Heartbeat.lastOf(archive)
                .filter(last -> last.timeMillis() >= result.snapshot().name().timeMillis())
                .map(Heartbeat::engine)
                .orElse(result.snapshot().engine());
        return new NamespaceState(BackupInput.verified(file, err), true, engine, Reach.of(archive, result, point));
    }
}
