package io.quorate.runtime.backup;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.storage.SnapshotFiles;
import io.quorate.runtime.support.StateFiles;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Internal: the replica of a {@link ScheduledBackup}. The backup's threads call the methods. */
public interface BackupSubject {

    ConsensusEngine engine();

    /**
     * Tells this group from all others of its cluster's name, also from earlier ones: letters, digits, {@code -} and
     * {@code _}. Empty until the group is founded.
     */
    Optional<String> history();

    /**
     * The time by most of the members' clocks, since 1970, so that one wrong clock dates no backup. The apply thread
     * calls it too.
     */
    long nowMillis();

    /** Has the engine take a snapshot with all commands up to an applied position, and opens it. */
    StateFiles snapshot(long position) throws IOException, InterruptedException;

    /** As {@link #snapshot}, from the store of a replicated group. */
    static StateFiles storedSnapshot(SwitchableEngine engine, long position) throws IOException, InterruptedException {
        return StoredState.take(engine, position, new BackupJob(() -> false), SnapshotFiles::of);
    }

    /** Whether a state that is in the archive gets no further snapshot, which would wake it. */
    default boolean restsWhenIdle() {
        return false;
    }

    /** The requests in a command that delete or replace much at once, as lines for operators. */
    default List<String> destructiveRequests(Bytes command) {
        return List.of();
    }

    /** The latest SHA-256 digests of the running state's stream, by position. */
    default SortedMap<Long, Bytes> digests() {
        return Collections.emptySortedMap();
    }
}
