package io.quorate.api;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The snapshots of one group on this node. At most one snapshot is current. Older snapshots are removed as soon as
 * nobody reads them.
 *
 * <p>A snapshot is stored as a stream of bytes, or as a {@link Checkpoint}. The size and checksum of a checkpoint are
 * those of its list of files. Peers only get streams: see {@link #transferable}.
 *
 * <p>Methods block on the disk, so call them on a separate thread. Any thread may call any method of the store, but a
 * {@link Draft} is for one thread only.
 */
public interface SnapshotStore {

    /**
     * The current snapshot, if there is one. Unless {@link #isDamaged} is true, its file was verified when the storage
     * was opened or when the snapshot became current.
     */
    Optional<SnapshotInfo> current();

    /**
     * Whether the state in the current snapshot is known to be damaged, since a check or any reader has found that. The
     * engine should then take another one, even at the same position.
     */
    default boolean isDamaged() {
        return false;
    }

    /**
     * Internal. Keeps the snapshots up to this position from all peers, since the state that they were taken from may
     * be wrong. It lasts until the storage is closed.
     *
     * @hidden
     */
    default void withholdUpTo(long position) {}

    /**
     * Internal. Whether no peer can get the current snapshot, so that one which needs a snapshot must wait for the
     * next.
     *
     * @hidden
     */
    default boolean isUnfitForPeers() {
        return isDamaged();
    }

    /**
     * The current snapshot as a stream, to be offered to a peer. A checkpoint is exported first, in the background:
     * this call starts the export, and returns empty until it has finished. Also empty if the snapshot
     * {@linkplain #isDamaged is damaged}.
     */
    default Optional<SnapshotInfo> transferable() {
        return current();
    }

    /**
     * Whether an export of a checkpoint (see {@link #transferable}) is being written or was read recently. A new
     * snapshot would abort the transfer of that export. Never blocks.
     */
    default boolean isExporting() {
        return false;
    }

    /**
     * Starts a snapshot of this node's own state. Nothing is visible until {@link Draft#publish}.
     *
     * @param position the position of the state
     * @param header see {@link SnapshotInfo#header}
     * @throws IOException if the file cannot be created
     */
    Draft create(long position, Bytes header) throws IOException;

    /**
     * Starts to receive a peer's snapshot, or resumes an interrupted transfer of that snapshot, even after a restart.
     * Any partly received other snapshot is deleted.
     *
     * @throws IOException if the file cannot be created
     */
    Draft receive(SnapshotInfo info) throws IOException;

    /**
     * Reads a chunk of the current snapshot.
     *
     * @param info as {@link #transferable} has returned it
     * @param offset the first byte to read, from 0 to {@link SnapshotInfo#size}
     * @param bytesMax the most bytes to read
     * @return the bytes; empty at the end
     * @throws IOException if it cannot be read, or the snapshot no longer exists
     */
    Bytes read(SnapshotInfo info, long offset, int bytesMax) throws IOException;

    /**
     * Opens the state in the current snapshot, in the form that {@link StateMachine#restore} expects. The stream
     * verifies the checksum at its end, and throws if it is wrong, so trust the data only after reading to the end.
     *
     * @throws IOException if it cannot be opened, or the snapshot no longer exists
     */
    InputStream open(SnapshotInfo info) throws IOException;

    /**
     * Keeps the current snapshot readable until the result is closed, even if a newer one replaces it. This default
     * keeps nothing, so its reads fail after a replacement. It is called on the engine's loop, and must not block.
     *
     * @param info as {@link #transferable} has returned it
     * @throws IOException if the snapshot no longer exists
     */
    default Held hold(SnapshotInfo info) throws IOException {
        return (offset, bytesMax) -> read(info, offset, bytesMax);
    }

    /** A snapshot that stays readable for a transfer. Any thread may call its methods. */
    interface Held extends Closeable {

        /** Reads a chunk of the held snapshot, like {@link SnapshotStore#read}. */
        Bytes read(long offset, int bytesMax) throws IOException;

        /** Lets the store delete the snapshot if it was replaced. A second call does nothing. */
        @Override
        default void close() throws IOException {}
    }

    /** A snapshot that is being written or received. */
    interface Draft extends AutoCloseable {

        /** The stream for the bytes of the state, which continues at offset {@link #size}. */
        OutputStream out();

        /**
         * Stores the {@link StateSnapshot#checkpoint} of a state, instead of bytes from {@link #out}.
         *
         * @param isCancelled polled while files are copied; true makes this throw
         * @return false, and nothing is stored, if the state has no checkpoint, this store keeps none, or the copies
         *     fail their check
         * @throws IOException if the files cannot be copied
         */
        default boolean addCheckpoint(StateSnapshot state, BooleanSupplier isCancelled) throws IOException {
            return false;
        }

        /** The number of bytes stored so far, including copied checkpoint files. */
        long size();

        /**
         * Makes the snapshot durable, then current, in one atomic step.
         *
         * @return the published snapshot
         * @throws IOException if it cannot be stored, or if a received snapshot differs from its announced size or
         *     checksum, in which case it is deleted. The current snapshot does not change
         */
        SnapshotInfo publish() throws IOException;

        /**
         * Deletes the draft unless it was published. Unlike {@link #close}, this also deletes a partly received
         * snapshot.
         */
        default void discard() {
            close();
        }

        /**
         * Deletes the draft unless it was published. A partly received snapshot is kept, so that its transfer can
         * resume.
         */
        @Override
        void close();
    }
}
