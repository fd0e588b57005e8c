package io.quorate.runtime.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;

/** A range of a snapshot's bytes, implemented by the message of each protocol. */
public interface SnapshotChunk {

    /** The log position of the snapshot, which identifies it. */
    long position();

    /** The offset of the chunk's first byte. */
    long offset();

    /** The bytes; empty if the sender can no longer serve the snapshot. */
    Bytes bytes();

    /**
     * Whether this chunk directly follows the first {@code received} bytes of the snapshot, and
     * fits into the snapshot. False for duplicates and stale chunks.
     */
    default boolean continues(SnapshotInfo snapshot, long received) {
        return position() == snapshot.position()
                && offset() == received
                && bytes().size() <= snapshot.size() - received;
    }
}
