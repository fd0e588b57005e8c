package io.quorate.api;

import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * The storage of a node: a log and snapshots for each of its groups.
 *
 * <p>Every method can be called by any thread.
 */
public interface Storage extends AutoCloseable {

    /** A random ID, generated when the storage was created. A node whose data was wiped has a new one. */
    UUID incarnation();

    /** A random ID, generated each time the storage is opened, which identifies this boot of the node. */
    UUID opening();

    /**
     * Opens the log of a group.
     *
     * @param group from 0 up
     * @param listener receives the progress of the log, on a thread of the storage
     * @throws ConsensusException with {@link ConsensusError.Corrupt} or {@link ConsensusError.StorageFailed}
     * @throws IllegalStateException if the log is already open
     */
    ReplicaLog openLog(int group, LogListener listener);

    /** The snapshots of a group. */
    SnapshotStore snapshots(int group);

    /**
     * The metadata record that {@link #putNote} has stored last for a group.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} or {@link ConsensusError.StorageFailed}
     */
    Optional<Bytes> note(int group);

    /**
     * Replaces the metadata record of a group, which is stored separately from its log. Blocks until the record is
     * durable; a crash leaves either the old or the new one. Calls for the same group must not overlap.
     *
     * @param note at most 16 MiB
     * @throws ConsensusException with {@link ConsensusError.StorageFailed}, {@link ConsensusError.TooLarge}, or
     *     {@link ConsensusError.DiskFull} if the disk is full; the previous record then remains
     */
    void putNote(int group, Bytes note);

    /**
     * Whether the last attempt to allocate space for more records has failed, or that space is about to run out. Unlike
     * the free space that a file system reports, this also shows an exhausted quota. If it returns true, another
     * attempt starts in the background. Never blocks.
     */
    default boolean lacksSpace() {
        return false;
    }

    /** The bytes that new snapshots may take; {@link Long#MAX_VALUE} without a known limit. May block. */
    default long spareBytes() {
        return Long.MAX_VALUE;
    }

    /**
     * Reports from now on how many nanoseconds each write and sync of the log takes, on the thread that does it, and
     * before the records count as durable. Replaces an earlier listener. Internal.
     *
     * @hidden
     */
    default void timeSyncs(LongConsumer listener) {}

    /** Whether this storage supports {@link #rename}. */
    default boolean isRenamable() {
        return false;
    }

    /**
     * Assigns the storage to another engine, so that opening it for the previous engine fails from then on. The change
     * is durable on return; a crash leaves the storage assigned to either the old or the new engine. Does nothing if it
     * already belongs to that engine.
     *
     * @throws ConsensusException with {@link ConsensusError.StorageFailed}, {@link ConsensusError.DiskFull} if a full
     *     disk prevents the change, or {@link ConsensusError.Invalid} if it is not {@link #isRenamable}
     */
    default void rename(String engine) {
        throw new ConsensusError.Invalid("this storage cannot be given to engine '" + engine + "'").asException();
    }

    /** Makes all appended records durable, and releases files and threads. Has no effect the second time. */
    @Override
    void close();
}
