package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * The metadata that the state stores about itself.
 *
 * @param oldest the oldest version that may be read
 * @param nowMillis the group's time
 * @param hasPrograms whether a program was ever called
 * @param isUpgraded whether the state has the newer format, in which a put need not read the old value; see
 *     {@link VersionedStore#UPGRADE}
 * @param numbering stored only in a state that was ever restored from a backup
 */
record Meta(long oldest, long nowMillis, boolean hasPrograms, boolean isUpgraded, Numbering numbering) {

    /**
     * The first byte of the encoded metadata is this value plus the flags below. A release rejects any store, snapshot
     * or backup that has a flag it does not know.
     */
    private static final int FORMAT = 1;

    private static final int PROGRAMS = 2;
    private static final int UPGRADED = 4;
    private static final int RESTORED = 8;

    private static final int BYTES = 1 + 2 * Long.BYTES;

    /** The metadata of a state to which nothing was applied. */
    static final Meta NEW = new Meta(0, 0, false, false, Numbering.NEVER_RESTORED);

    Bytes encode() {
        boolean isRestored = !numbering.equals(Numbering.NEVER_RESTORED);
        int flags = (hasPrograms ? PROGRAMS : 0) | (isUpgraded ? UPGRADED : 0) | (isRestored ? RESTORED : 0);
        ByteBuffer out = ByteBuffer.allocate(size(flags));
        out.put((byte) (FORMAT | flags)).putLong(oldest).putLong(nowMillis);
        if (isRestored) {
            numbering.write(out);
        }
        return Bytes.wrap(out.array());
    }

    /** The size of the encoded metadata that begins with this byte. */
    static int size(int firstByte) {
        return (firstByte & RESTORED) == 0 ? BYTES : BYTES + Numbering.BYTES;
    }

    static Meta decode(Bytes bytes) {
        int flags = bytes.isEmpty() ? 0 : bytes.get(0);
        if (bytes.size() != size(flags) || (flags & ~(PROGRAMS | UPGRADED | RESTORED)) != FORMAT) {
            throw unknownFormat(bytes);
        }
        ByteBuffer in = bytes.asByteBuffer().position(1);
        return new Meta(
                in.getLong(),
                in.getLong(),
                (flags & PROGRAMS) != 0,
                (flags & UPGRADED) != 0,
                in.hasRemaining() ? Numbering.read(in) : Numbering.NEVER_RESTORED);
    }

    static IllegalStateException unknownFormat(Bytes metadata) {
        return new IllegalStateException("the state of the store has a format that is not known here: " + metadata);
    }
}
