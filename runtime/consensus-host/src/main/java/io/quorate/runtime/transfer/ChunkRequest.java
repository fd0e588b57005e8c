package io.quorate.runtime.transfer;

/** A request for a snapshot's bytes, implemented by the message of each protocol. */
public interface ChunkRequest {

    /** The log position of the snapshot, which identifies it. */
    long position();

    /** The requested bytes, as an encoded {@link ChunkRange}. */
    long offset();
}
