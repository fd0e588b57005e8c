package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * The metadata that the state stores about itself.
 *
 * @param oldest the oldest version that may be read
 * @param nowMillis the group's time
 * @param hasPrograms whether a program was ever called
 */
record Meta(long oldest, long nowMillis, boolean hasPrograms) {

    private static final byte FORMAT = 1;

    /** Builds without programs refuse it, in stores, snapshots and backups. */
    private static final byte FORMAT_WITH_PROGRAMS = 3;

    private static final int BYTES = 1 + 2 * Long.BYTES;

    /** The metadata of a state to which nothing was applied. */
    static final Meta NEW = new Meta(0, 0, false);

    Bytes encode() {
        byte[] bytes = new byte[BYTES];
        ByteBuffer.wrap(bytes)
                .put(hasPrograms ? FORMAT_WITH_PROGRAMS : FORMAT)
                .putLong(oldest)
                .putLong(nowMillis);
        return Bytes.wrap(bytes);
    }

    static Meta decode(Bytes bytes) {
        if (bytes.size() != BYTES
                || (bytes.get(0) != FORMAT && bytes.get(0) != FORMAT_WITH_PROGRAMS)) {
            throw new IllegalStateException(
                    "the state of the store has a format that is not known here: " + bytes);
        }
        ByteBuffer in = bytes.asByteBuffer().position(1);
        return new Meta(in.getLong(), in.getLong(), bytes.get(0) == FORMAT_WITH_PROGRAMS);
    }
}
