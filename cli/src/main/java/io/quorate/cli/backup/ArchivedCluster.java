package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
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
import io.quorate.server.catalog.CatalogInBackup;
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
    public ArchivedCluster(
            Archive ofDefault,
            RestorePoint asked,
            ArchiveOptions options,
            Path scratch,
            PrintWriter err)
            throws IOException {
        this.ofDefault = ofDefault;
        this.asked = asked;
        this.options = options;
        this.scratch = scratch;
        this.err = err;
        this.first = rebuild(ofDefault, asked);
    }

    public BackupFile backup() {
        return first.backup().orElseThrow();
    }

    public Reach reach() {
        return first.reach();
    }

    /** Rebuilds a server's further namespaces on demand. */
    public NamespaceState.Source namespaces() throws IOException {
        ClusterArchives archives = new ClusterArchives(ofDefault, CatalogInBackup.read(backup()));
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
            Optional<Archive> archive = archives.archiveOf(saved);
            return archive.isPresent()
                    ? Optional.of(stateIn(archive.get(), saved, point))
                    : withoutArchive(archives.placeOf(saved), saved, point);
        };
    }

    /**
     * A position counts in one group. For the others, it means the last moment at which that group
     * stood there.
     */
    private RestorePoint endOfFirst() throws IOException {
        Optional<LogName> next = logAfter(ofDefault, first.position());
        if (next.isEmpty()) {
            return RestorePoint.LATEST;
        }
        long millis =
                timeAfter(ofDefault, next.get(), first.position())
                        .orElse(backup().info().timeMillis() + 1);
        return new RestorePoint.Time(Instant.ofEpochMilli(millis - 1));
    }

    private static Optional<LogName> logAfter(Archive archive, long position) throws IOException {
        List<LogName> names = new ArrayList<>();
        archive.listLog(position + 1, name -> !names.add(name));
        return names.stream().findFirst();
    }

    /** The time of the command that follows a position; empty unless the object has it intact. */
    private Optional<Long> timeAfter(Archive archive, LogName object, long position)
            throws IOException {
        List<LoggedCommand> commands = new ArrayList<>();
        if (object.continues(position)) {
            try (OpenArchive open = options.open(archive, err)) {
                open.reader().readAll(List.of(object), read -> commands.addAll(read.commands()));
            }
        }
        return commands.stream()
                .filter(each -> each.position() > position)
                .map(LoggedCommand::timeMillis)
                .findFirst();
    }

    private static boolean hasSnapshotBy(Archive archive, RestorePoint point) throws IOException {
        return archive.snapshots().stream()
                .anyMatch(name -> point.includes(name.position(), name.timeMillis()));
    }

    private NamespaceState stateIn(Archive archive, Namespace saved, RestorePoint point)
            throws IOException {
        if (point instanceof RestorePoint.Time time
                && !hasSnapshotBy(archive, point)
                && isFirstWrittenAfter(archive, time)) {
            return empty(saved.getEngine(), new Reach(Reach.Verdict.COMPLETE, time.last()));
        }
        return rebuild(archive, point);
    }

    private boolean isFirstWrittenAfter(Archive archive, RestorePoint.Time time)
            throws IOException {
        Optional<LogName> oldest = logAfter(archive, 0);
        return oldest.isPresent()
                && timeAfter(archive, oldest.get(), 0)
                        .filter(millis -> millis > time.last().toEpochMilli())
                        .isPresent();
    }

    /**
     * A namespace begins empty only if it is known to have been so: it would lack its users too.
     */
    private Optional<NamespaceState> withoutArchive(
            Archive place, Namespace saved, RestorePoint point) throws IOException {
        String subject = "namespace " + saved.getName();
        Optional<Heartbeat> last = Heartbeat.lastOf(place);
        if (last.isEmpty()) {
            Warning.print(
                    err,
                    "the store has no sign of "
                            + subject
                            + ": it was never written, or its backups are lost");
            return Optional.empty();
        }
        if (last.get().position() > 0) {
            throw new IOException("it was written, but the store lacks " + place.id());
        }
        Reach reach = Reach.ofEnd(0, 0, last, point);
        reach.warning(subject, point).ifPresent(text -> Warning.print(err, text));
        return Optional.of(empty(last.get().engine(), reach));
    }

    private static NamespaceState empty(String engine, Reach reach) {
        return new NamespaceState(Optional.empty(), false, engine, reach);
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
        String engine =
                Heartbeat.lastOf(archive)
                        .filter(last -> last.timeMillis() >= result.snapshot().name().timeMillis())
                        .map(Heartbeat::engine)
                        .orElse(result.snapshot().engine());
        return new NamespaceState(
                Optional.of(BackupInput.open(file, err)),
                true,
                engine,
                Reach.of(archive, result, point));
    }
}
