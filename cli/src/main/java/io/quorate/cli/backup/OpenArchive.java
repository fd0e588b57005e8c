package io.quorate.cli.backup;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.Identities;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.restore.ArchiveReader;
import io.quorate.backup.restore.Reach;
import io.quorate.backup.restore.StateRestore;
import io.quorate.backup.restore.Verifier;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.state.KeptWindow;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.server.backup.NamespaceArchive;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An archive that a command reads, with its keys, its progress line and its scratch folder. */
public final class OpenArchive implements AutoCloseable {
    /** Below the versions of every restored cluster, and above the positions of any. */
    private static final long RESTORED_VERSION_MIN = 1L << 44;

    private final ScratchFolder scratch;
    private final ArchiveProgress progress;
    private final ArchiveReader reader;

    /** @param scratchParent as for {@link ScratchFolder} */
    public OpenArchive(Archive archive, Identities keys, @Nullable Path scratchParent, PrintWriter err)
            throws IOException {
        this.scratch = new ScratchFolder(scratchParent);
        this.progress = new ArchiveProgress(err);
        this.reader = new ArchiveReader(archive, keys, scratch.path(), progress);
    }

    public ArchiveReader reader() {
        return reader;
    }

    /** Whether an object was missing, cut, changed or encrypted to another key. */
    public boolean hasFoundDamage() {
        return progress.hasWarned();
    }

    /** Writes the state at a point as a backup. */
    public StateRestore.Result save(RestorePoint point, BackupWriter.Target file) throws IOException {
        if (point instanceof RestorePoint.Time time && time.last().isAfter(Instant.now())) {
            throw new UsageException(point + " is in the future; check its time zone, or use --at latest");
        }
        StateRestore restore = new StateRestore(reader, point);
        StateRestore.Result result;
        if (restore.origin().isApplication()) {
            result = restore.saveApplication(file);
        } else {
            RestorePoint translated = inPositions(point);
            restore = translated.equals(point) ? restore : new StateRestore(reader, translated);
            try (ScratchState state = stateIn(scratch.path())) {
                result = restore.save(state.machine(), file);
            }
        }
        String subject = NamespaceArchive.of(reader.archive().id())
                .map(each -> "namespace " + each.name())
                .orElse("the cluster");
        Reach reach = Reach.of(reader.archive(), result, point);
        if (reach.verdict() == Reach.Verdict.LOST) {
            progress.onDamage("%s was written after its backups end at %s; those writes are lost"
                    .formatted(subject, reach.until()));
        }
        return result;
    }

    /**
     * Clients and the audit log see versions, which in a restored cluster are far above all of its positions. Only its
     * state says how far.
     */
    private RestorePoint inPositions(RestorePoint point) throws IOException {
        if (!(point instanceof RestorePoint.Position position) || position.last() < RESTORED_VERSION_MIN) {
            return point;
        }
        try (ScratchFolder folder = new ScratchFolder(scratch.path());
                ScratchState state = stateIn(folder.path())) {
            long newest = SnapshotSurvey.of(reader.archive())
                    .newest()
                    .orElseThrow()
                    .name()
                    .position();
            new StateRestore(reader, new RestorePoint.Position(newest)).into(state.machine());
            if (state.versionOffset() == 0) {
                // That snapshot is from before the cluster's first command.
                new StateRestore(reader, RestorePoint.LATEST).into(state.machine());
            }
            return new RestorePoint.Position(position.last() - state.versionOffset());
        }
    }

    private ScratchState stateIn(Path folder) {
        return new ScratchState(
                folder,
                NamespaceArchive.of(reader.archive().id())
                        .map(NamespaceArchive::window)
                        .orElse(KeptWindow.DEFAULT));
    }

    /** See {@link Verifier#run}. Only the server's commands can be applied here. */
    public Verifier.Report verify(Optional<RestorePoint> since) throws IOException {
        if (SnapshotSurvey.of(reader.archive()).readable().stream()
                .allMatch(index -> index.origin().isApplication())) {
            return new Verifier(reader, Optional.empty()).run(since);
        }
        try (ScratchState state = stateIn(scratch.path())) {
            return new Verifier(reader, Optional.of(state.machine())).run(since);
        }
    }

    @Override
    public void close() {
        progress.close();
        scratch.close();
    }
}
