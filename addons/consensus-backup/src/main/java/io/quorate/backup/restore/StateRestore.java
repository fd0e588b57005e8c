package io.quorate.backup.restore;

import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.support.StateWithCommands;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rebuilds the state at a point: the newest intact snapshot before it, and the log from there. */
public final class StateRestore {

    /**
     * A rebuilt state.
     *
     * @param position that of its last command
     * @param timeMillis the time of that command, or of the snapshot if none follows it
     * @param isLatest whether the archive has nothing later
     */
    public record Result(SnapshotIndex snapshot, long position, long timeMillis, boolean isLatest) {

        /**
         * The header of a backup of this state. It has no time of its own, so that a repetition gives the same file.
         */
        BackupInfo describe(BackupInfo info) {
            return new BackupInfo(
                    info.cluster(),
                    info.node(),
                    info.engine(),
                    position,
                    info.size(),
                    timeMillis,
                    info.version(),
                    info.isApplication(),
                    info.group(),
                    info.history());
        }
    }

    private static final Pattern HISTORY_ID = Pattern.compile("[0-9a-f-]{36}");

    private final ArchiveReader reader;
    private final RestorePoint point;
    private final SnapshotSurvey survey;

    /** @throws IOException if the archive has no complete snapshot */
    public StateRestore(ArchiveReader reader, RestorePoint point) throws IOException {
        this.reader = reader;
        this.point = point;
        this.survey = SnapshotSurvey.of(reader.archive());
        survey.damage().forEach(reader.listener()::onDamage);
        if (survey.complete().isEmpty()) {
            throw new IOException(reader.archive().id() + " has no complete snapshot, so nothing can be restored");
        }
    }

    /** Whose backups they are. */
    public BackupOrigin origin() {
        return survey.complete().get(0).origin();
    }

    /**
     * Writes the state as an application's backup, which needs no state machine.
     *
     * @see #into
     */
    public Result saveApplication(BackupWriter.Target file) throws IOException {
        Path content = reader.scratch().resolve("state");
        Result result;
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(content))) {
            StateWithCommands.Writer writer = new StateWithCommands.Writer(out);
            result = into(writer);
            writer.finish();
        }
        save(result, content, file);
        return result;
    }

    /**
     * Writes the state as a backup of its own snapshot, as the server's are.
     *
     * @see #into
     */
    public Result save(StateMachine state, BackupWriter.Target file) throws IOException {
        Path content = reader.scratch().resolve("state");
        Result result = into(state);
        try (StateSnapshot snapshot = state.prepareSnapshot();
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(content))) {
            snapshot.writeTo(out);
        }
        save(result, content, file);
        return result;
    }

    private void save(Result result, Path content, BackupWriter.Target file) throws IOException {
        Reach.of(reader.archive(), result, point).require(point);
        SnapshotIndex snapshot = result.snapshot();
        try (BackupSource source =
                BackupSource.ofFile(snapshot.origin(), snapshot.engine(), result.position(), content)) {
            BackupWriter.save(
                    new BackupSource(result.describe(source.info()), source.crc32c(), source.state(), source.resource())
                            .withHistory(historyIds(snapshot)),
                    file);
        }
        Files.delete(content);
    }

    /** An archive's name begins with an ID of its history, which a standalone server lacks. */
    private List<String> historyIds(SnapshotIndex snapshot) {
        Matcher id = HISTORY_ID.matcher(reader.archive().id().history());
        return id.lookingAt() && !snapshot.engine().equals("standalone") ? List.of(id.group()) : List.of();
    }

    /**
     * Gives an empty state machine one snapshot, and then commands.
     *
     * @throws IOException if the archive does not reach the point; it says what can be restored
     */
    public Result into(StateMachine state) throws IOException {
        SnapshotIndex snapshot = loadSnapshot(state);
        LogReplay replay = new LogReplay(reader, snapshot.name(), state);
        LogReplay.End end = replay.advanceTo(point);
        long position = replay.position();
        // Later snapshots of the same state show that nothing was written in between.
        List<SnapshotName> same = survey.readable().stream()
                .filter(index -> index.lastCommand() <= position)
                .map(SnapshotIndex::name)
                .toList();
        if (end == LogReplay.End.REACHED
                || (end == LogReplay.End.LOG_ENDS
                        && same.stream().anyMatch(name -> !point.includes(name.position() + 1, name.timeMillis())))) {
            return new Result(snapshot, position, replay.timeMillis(), false);
        }
        String reached = "position %s, of %s".formatted(position, Instant.ofEpochMilli(replay.timeMillis()));
        if (end == LogReplay.End.GAP
                || survey.names().stream().anyMatch(name -> name.position() > position && !same.contains(name))) {
            throw new IOException(
                    "%s cannot be restored: commands are missing or damaged after %s. Restore with --at %s, or see 'quorate cluster backup list'"
                            .formatted(point, reached, position));
        }
        if (point instanceof RestorePoint.Position) {
            throw new IOException(
                    "%s cannot be restored: the backups end after %s. A plain number is a position, not a time"
                            .formatted(point, reached));
        }
        return new Result(snapshot, position, replay.timeMillis(), true);
    }

    private SnapshotIndex loadSnapshot(StateMachine state) throws IOException {
        List<SnapshotIndex> candidates = new ArrayList<>(survey.complete());
        candidates.removeIf(
                index -> !point.includes(index.name().position(), index.name().timeMillis()));
        if (candidates.isEmpty()) {
            SnapshotName oldest = survey.complete().get(0).name();
            throw new IOException("%s cannot be restored: the backups begin at position %s, of %s"
                    .formatted(point, oldest.position(), Instant.ofEpochMilli(oldest.timeMillis())));
        }
        Collections.reverse(candidates);
        SnapshotDownload download = new SnapshotDownload(reader);
        for (SnapshotIndex index : candidates) {
            Optional<Path> file = download.fetch(index);
            if (file.isPresent()) {
                SnapshotDownload.load(file.get(), index.name().position(), state);
                download.clear();
                return index;
            }
        }
        throw new IOException(point + " cannot be restored: each snapshot before it is damaged");
    }
}
