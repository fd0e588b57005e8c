package io.quorate.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The snapshots of one group on this node. At most one is current; making one current removes older
 * ones as soon as they are not being read.
 *
 * <p>A snapshot is stored as a stream of bytes, or as a {@link Checkpoint}. The size and checksum
 * of a checkpoint are those of its list of files. Peers only get streams: see {@link
 * #transferable}.
 *
 * <p>Methods block on the disk, so call them on a separate thread. Every method can be called by
 * any thread; a {@link Draft} by one.
 */
public interface SnapshotStore {

    /**
     * The current snapshot, if there is one. Its file was found whole when the storage was opened
     * or when it was made current, unless it {@link #isDamaged}.
     */
    Optional<SnapshotInfo> current();

    /**
     * Whether the state in the current snapshot is known to be damaged. The engine should then take
     * another one, even at the same position.
     */
    default boolean isDamaged() {
        return false;
    }

    /**
     * The current snapshot as a stream, to be offered to a peer. A checkpoint is exported first, in
     * the background; this call starts that, and is empty until it is done.
     */
    default Optional<SnapshotInfo> transferable() {
        return current();
    }

    /**
     * Whether an export is being written or was used lately. A new snapshot would end it. Never
     * blocks.
     */
    default boolean isExporting() {
        return false;
    }

    /**
     * Starts a snapshot of this node's own state. Nothing is visible until {@link Draft#publish}.
     *
     * @param position the position of the state
     * @param header see {@link SnapshotInfo#header}
     * @throws IOException if no file can be made
     */
    Draft create(long position, Bytes header) throws IOException;

    /**
     * Starts to receive a peer's snapshot, or resumes an interrupted reception of the same one,
     * also after a restart. A reception of another snapshot is dropped.
     *
     * @throws IOException if no file can be made
     */
    Draft receive(SnapshotInfo info) throws IOException;

    /**
     * A piece of the current snapshot.
     *
     * @param info as {@link #transferable} has returned it
     * @param offset from which byte on, 0 to {@link SnapshotInfo#size}
     * @param bytesMax how much at most
     * @return the bytes; empty at the end
     * @throws IOException if it cannot be read, or is no longer there
     */
    Bytes read(SnapshotInfo info, long offset, int bytesMax) throws IOException;

    /**
     * The state in the current snapshot, as {@link StateMachine#restore} takes it. The stream
     * checks the bytes as they pass: at the end it throws if the checksum is wrong, so the data is
     * valid only after the end was read.
     *
     * @throws IOException if it cannot be opened, or is no longer there
     */
    InputStream open(SnapshotInfo info) throws IOException;

    /** A snapshot in the making. */
    interface Draft extends AutoCloseable {

        /** Takes the bytes of the state, from {@link #size} on. */
        OutputStream out();

        /**
         * Stores the {@link StateSnapshot#checkpoint} of a state, instead of bytes from {@link
         * #out}.
         *
         * @param isCancelled polled while files are copied; true makes this throw
         * @return false, and nothing is stored, if the state has no checkpoint, this store keeps
         *     none, or the copies fail their check
         * @throws IOException if the files cannot be copied
         */
        default boolean addCheckpoint(StateSnapshot state, BooleanSupplier isCancelled)
                throws IOException {
            return false;
        }

        /** The number of bytes that it has already, with the files that it has copied. */
        long size();

        /**
         * Makes the snapshot durable, then current, in one atomic step.
         *
         * @return the published snapshot
         * @throws IOException if it cannot be stored, or a received one has another size or
         *     checksum than announced: it is then removed. The current snapshot does not change
         */
        SnapshotInfo publish() throws IOException;

        /** Gives it up for good, unless it was published: a reception is not kept either. */
        default void discard() {
            close();
        }

        /**
         * Drops the draft, unless it was published. A reception is kept, and can be resumed later.
         */
        @Override
        void close();
    }
}
