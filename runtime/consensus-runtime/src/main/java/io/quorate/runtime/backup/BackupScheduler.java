package io.quorate.runtime.backup;

import java.util.List;
import java.util.function.Supplier;

/** Internal: runs the scheduled backups of a node's groups, on threads that they share. */
public interface BackupScheduler extends AutoCloseable {

    /**
     * Adds a group, with the commands that an earlier run has left on disk.
     *
     * @param storage identifies the replica's data, so that commands of other data are discarded
     */
    ScheduledBackup add(BackupOrigin origin, Supplier<String> storage);

    /** Removes a closed group from the node. Its local files stay until the store has their commands. */
    void remove(int group);

    /** The removed groups whose commands still wait for the store. Does not block. */
    List<BackupReporter> removed();

    /** Call it after the groups' backups are closed. */
    @Override
    void close();
}
