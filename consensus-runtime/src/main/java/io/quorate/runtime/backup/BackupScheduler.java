package io.quorate.runtime.backup;

import java.util.function.Supplier;

/** Internal: runs the scheduled backups of a node's groups, on threads that they share. */
public interface BackupScheduler extends AutoCloseable {

    /**
     * Adds a group, with the commands that an earlier run has left on disk.
     *
     * @param storage identifies the replica's data, so that commands of other data are discarded
     */
    ScheduledBackup add(BackupOrigin origin, Supplier<String> storage);

    /** Deletes the local files of a group that is closed, and is removed from the node. */
    void remove(int group);

    /** Call it after the groups' backups are closed. */
    @Override
    void close();
}
