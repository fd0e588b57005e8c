package io.quorate.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * The snapshots of one group on this node. At most one is current; making one current removes older
 * ones as soon as they are not being read.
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
     * @param info which one must be current
     * @param offset from which byte on, 0 to {@link SnapshotInfo#size}
     * @param bytesMax how much at most
     * @return the bytes; empty at the end
     * @throws IOException if it cannot be read, or is no longer there
     */
    Bytes read(SnapshotInfo info, long offset, int bytesMax) throws IOException;

    /**
     * The state in the current snapshot. The stream checks the bytes as they pass: at the end it
     * throws if the checksum is wrong, so the data is valid only after the end was read.
     *
     * @throws IOException if it cannot be opened, or is no longer there
     */
    InputStream open(SnapshotInfo info) throws IOException;

    /** A snapshot in the making. */
    interface Draft extends AutoCloseable {

        /** Takes the bytes of the state, from {@link #size} on. */
        OutputStream out();

        /** The number of bytes that it has already. */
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
