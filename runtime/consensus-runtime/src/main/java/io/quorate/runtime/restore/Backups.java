package io.quorate.runtime.restore;

import io.quorate.api.GroupAdmin;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.RestorePoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What {@code quorate cluster restore}, {@code salvage} and {@code recover} do with an application's folders.
 * {@link GroupAdmin#backup} takes a backup.
 *
 * <p>A folder is the one that the replica's or the node's builder is given. The methods block. They throw an
 * {@link IOException} for a file that is damaged or cannot be written, and an {@link IllegalStateException} or a
 * {@link io.quorate.api.ConsensusException} for folders that do not suit. Each can be repeated after a failure.
 */
public final class Backups {

    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);

    private Backups() {}

    /**
     * Verifies a backup, and puts it into empty folders. At their next start, the replicas begin a new group with it,
     * with the members and the engine that they are given then. Do this for each of them, and stop all replicas of the
     * saved group before.
     *
     * <p>The state machines must start empty. Positions, and so fencing tokens, continue above all that the saved group
     * has given out.
     */
    public static void restore(Path backup, Path... folders) throws IOException {
        BackupFile file = BackupFile.open(backup, done -> {});
        new DataFolders(List.of(folders)).restore(file, file.info().group(), false);
    }

    /**
     * As {@link #restore}, for a group of {@link io.quorate.api.ReplicaNode}s with any number. The nodes may run, and
     * have other groups. The group begins when they add it.
     */
    public static void restoreGroup(Path backup, int group, Path... folders) throws IOException {
        new DataFolders(List.of(folders)).restore(BackupFile.open(backup, done -> {}), group, false);
    }

    /**
     * Writes a backup from the folders of stopped replicas, after a majority is lost for good. It may lack acknowledged
     * commands, and have some that were never acknowledged. The folders do not change.
     *
     * @param backup a new file
     * @return the backup's position
     */
    public static long salvage(Path backup, Path... folders) throws IOException {
        return salvage(backup, OptionalInt.empty(), RestorePoint.LATEST, folders);
    }

    /** As {@link #salvage}, for one group of stopped {@link io.quorate.api.ReplicaNode}s. */
    public static long salvageGroup(Path backup, int group, Path... folders) throws IOException {
        return salvage(backup, OptionalInt.of(group), RestorePoint.LATEST, folders);
    }

    /**
     * As {@link #salvage}, with the state after the command at a position.
     *
     * @return the position of the backup's last command
     * @throws IllegalStateException if the folders do not have that state; it says which they have
     */
    public static long salvageAt(Path backup, long position, Path... folders) throws IOException {
        return salvage(backup, OptionalInt.empty(), new RestorePoint.Position(position), folders);
    }

    /**
     * As {@link #salvageAt(Path, long, Path...)}, with the commands before the first one that was submitted after a
     * time. A plain proposal has no time, unless the state machine declares a version; if the state depends on the time
     * of one, this throws.
     */
    public static long salvageAt(Path backup, Instant time, Path... folders) throws IOException {
        return salvage(backup, OptionalInt.empty(), new RestorePoint.Time(time), folders);
    }

    /** As {@link #salvageAt(Path, long, Path...)}, for one group of stopped nodes. */
    public static long salvageGroupAt(Path backup, int group, long position, Path... folders) throws IOException {
        return salvage(backup, OptionalInt.of(group), new RestorePoint.Position(position), folders);
    }

    /** As {@link #salvageAt(Path, Instant, Path...)}, for one group of stopped nodes. */
    public static long salvageGroupAt(Path backup, int group, Instant time, Path... folders) throws IOException {
        return salvage(backup, OptionalInt.of(group), new RestorePoint.Time(time), folders);
    }

    private static long salvage(Path backup, OptionalInt group, RestorePoint point, Path... folders)
            throws IOException {
        return new DataFolders(List.of(folders))
                .salvage(backup, group, point, LOG::warn)
                .info()
                .position();
    }

    /**
     * {@linkplain #salvage Salvages} the folders of stopped replicas, sets their files aside, and {@linkplain #restore
     * restores} the result into all of them.
     *
     * @param folders those of the survivors, and the empty ones of the lost replicas
     * @return the position of the state that they begin with
     */
    public static long recover(Path... folders) throws IOException {
        return new DataFolders(List.of(folders)).recover(LOG::warn).position();
    }
}
