package io.quorate.raft.core;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * The header of a snapshot.
 *
 * @param term the term of the last entry it contains
 * @param configuration the configuration in effect at that entry
 */
record SnapshotHeader(long term, Configuration configuration) {

    Bytes encode() {
        byte[] head = ByteBuffer.allocate(Long.BYTES).putLong(term).array();
        return Bytes.wrap(head).concat(configuration.encode());
    }

    /**
     * Reads the bytes of {@link #encode}.
     *
     * @throws IllegalArgumentException if they are not a valid header
     */
    static SnapshotHeader decode(Bytes bytes) {
        if (bytes.size() < Long.BYTES) {
            throw new IllegalArgumentException("a snapshot header of " + bytes.size() + " bytes");
        }
        long term = Records.checked(bytes.asByteBuffer().getLong());
        return new SnapshotHeader(term, Configuration.decode(bytes.slice(Long.BYTES, bytes.size())));
    }

    /** Whether {@link #decode} would succeed. A stored snapshot with another header stops every start. */
    static boolean isReadable(Bytes bytes) {
        try {
            decode(bytes);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
