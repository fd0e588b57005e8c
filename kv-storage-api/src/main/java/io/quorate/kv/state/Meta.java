package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * The metadata that the state stores about itself.
 *
 * @param oldest the oldest version that may be read
 * @param nowMillis the group's time
 * @param hasPrograms whether a program was ever called
 * @param isUpgraded whether the state has the newer format, in which a put need not read the old
 *     value; see {@link VersionedStore#UPGRADE}
 */
record Meta(long oldest, long nowMillis, boolean hasPrograms, boolean isUpgraded) {

    /**
     * The first byte of the encoded metadata is this value plus the flags below. A release rejects
     * any store, snapshot or backup that has a flag it does not know.
     */
    private static final int FORMAT = 1;

    private static final int PROGRAMS = 2;
    private static final int UPGRADED = 4;

    static final int BYTES = 1 + 2 * Long.BYTES;

    /** The metadata of a state to which nothing was applied. */
    static final Meta NEW = new Meta(0, 0, false, false);

    Bytes encode() {
        byte[] bytes = new byte[BYTES];
        ByteBuffer.wrap(bytes)
                .put((byte) (FORMAT | (hasPrograms ? PROGRAMS : 0) | (isUpgraded ? UPGRADED : 0)))
                .putLong(oldest)
                .putLong(nowMillis);
        return Bytes.wrap(bytes);
    }

    static Meta decode(Bytes bytes) {
        if (bytes.size() != BYTES || (bytes.get(0) & ~(PROGRAMS | UPGRADED)) != FORMAT) {
            throw unknownFormat(bytes);
        }
        ByteBuffer in = bytes.asByteBuffer().position(1);
        return new Meta(
                in.getLong(),
                in.getLong(),
                (bytes.get(0) & PROGRAMS) != 0,
                (bytes.get(0) & UPGRADED) != 0);
    }

    static IllegalStateException unknownFormat(Bytes metadata) {
        return new IllegalStateException(
                "the state of the store has a format that is not known here: " + metadata);
    }
}
