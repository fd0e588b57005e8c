package io.quorate.runtime.transfer;

import io.quorate.api.Bytes;

/** A range of a snapshot's bytes, implemented by the message of each protocol. */
public interface SnapshotChunk {

    /** The log position of the snapshot, which identifies it. */
    long position();

    /** The offset of the chunk's first byte, as an encoded {@link ChunkRange}. */
    long offset();

    /** The bytes; empty if the sender can no longer serve the snapshot. */
    Bytes bytes();
}
