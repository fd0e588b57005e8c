package io.quorate.runtime.backup;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.StateMachine;
import io.quorate.api.Storage;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.generation.RestoredGeneration;
import io.quorate.runtime.history.RestoredFrom;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Internal: the backup that waits in an application's folder for one group. The tool that puts it there knows neither
 * the members nor the engine, so the replica writes its storage from it at its next start. The file's name says how far
 * that has come:
 *
 * <ol>
 *   <li>{@link #pending}: the folder's old files are being set aside, and no replica starts;
 *   <li>{@link #staged}: it waits for the replica, whose storage must be unused;
 *   <li>{@link #adopting}: the storage is being written, and no engine has run on it.
 * </ol>
 *
 * The file is deleted before the engine starts, so it is adopted once.
 */
public record StagedBackup(Path folder, int group) {

    private static final Logger LOG = LoggerFactory.getLogger(StagedBackup.class);
    private static final Pattern NAME = Pattern.compile("restore-(\\d{1,5})\\.(pending|backup|adopting)");

    public Path pending() {
        return folder.resolve("restore-" + group + ".pending");
    }

    public Path staged() {
        return folder.resolve("restore-" + group + ".backup");
    }

    Path adopting() {
        return folder.resolve("restore-" + group + ".adopting");
    }

    /** Whether an entry of a folder is the backup of any group, at any step. */
    public static boolean isStaged(Path entry) {
        return NAME.matcher(String.valueOf(entry.getFileName())).matches();
    }

    /** The groups that have a backup in a folder, at any step. */
    public static List<Integer> groupsIn(Path folder) {
        return entriesOf(folder).stream()
                .map(entry -> NAME.matcher(String.valueOf(entry.getFileName())))
                .filter(Matcher::matches)
                .map(name -> Integer.valueOf(name.group(1)))
                .toList();
    }

    private static List<Path> entriesOf(Path folder) {
        try {
            return SetAside.entriesOf(folder);
        } catch (IOException unreadable) {
            // The storage reports that, if it needs the folder.
            return List.of();
        }
    }

    /**
     * Whether the replica must adopt a backup.
     *
     * @throws ConsensusException if the tool was interrupted
     */
    public boolean exists() {
        if (Files.exists(pending())) {
            throw invalid("a restore or recovery of " + folder + " was interrupted; repeat that command");
        }
        return isBegun() || Files.exists(staged());
    }

    /** Whether a crash has interrupted {@link #adopt}, so that the storage is partly written. */
    public boolean isBegun() {
        return Files.exists(adopting());
    }

    /** Refuses backups for other groups, which a folder of one group would ignore. */
    public void requireNoOther() {
        for (Path entry : entriesOf(folder)) {
            if (isStaged(entry) && !isOwn(entry)) {
                throw invalid(entry
                        + " waits for a group of a ReplicaNode. To begin a Replica with"
                        + " it, delete that file, and restore it with --group 0");
            }
        }
    }

    /** Whether an entry of the folder is this group's backup, at any step. */
    public boolean isOwn(Path entry) {
        return List.of(pending(), staged(), adopting()).contains(entry);
    }

    /** Verifies the file. */
    public BackupFile open() {
        try {
            return BackupFile.open(isBegun() ? adopting() : staged(), done -> {})
                    .requireKind(true);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Refuses a state machine with data, which would take the place of the backup's. */
    public void requireEmpty(StateMachine state) {
        if (state.lastApplied() != 0) {
            throw invalid(("%s has a backup to begin with, but the state machine still has data, up to"
                            + " position %s. Move the state machine's own files away, and"
                            + " start again")
                    .formatted(folder, state.lastApplied()));
        }
    }

    /**
     * Writes the backup into the storage, and deletes it. After a failure, call it again.
     *
     * @param backup from {@link #open}
     */
    public void adopt(BackupFile backup, Storage storage, RestoredGeneration first) {
        if (!isBegun() && !RestoredGeneration.isUnused(storage, group)) {
            throw hasData();
        }
        try {
            try (InputStream state = backup.state(done -> {})) {
                if (!isBegun()) {
                    DurableFiles.move(staged(), adopting());
                }
                first.writeTo(storage, group, backup.info().position(), state::transferTo);
                RestoredFrom.write(storage, group, backup.info().origin());
            }
            DurableFiles.delete(adopting());
        } catch (IOException e) {
            throw failed(e);
        }
        LOG.info(
                "group {} in {} begins with the state of cluster {} as of position {}",
                group,
                folder,
                backup.info().cluster(),
                backup.info().position());
    }

    /** The refusal of a backup for a replica that has run. */
    public ConsensusException hasData() {
        return invalid(("%s waits to be restored, but group %s has data in that folder. To keep the data,"
                        + " delete the backup there; otherwise restore it with"
                        + " --set-aside, or remove the group from its ReplicaNode")
                .formatted(staged(), group));
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }

    private ConsensusException failed(IOException e) {
        return new ConsensusException(
                new ConsensusError.StorageFailed("the backup in " + folder + " cannot be restored: " + e), e);
    }
}
