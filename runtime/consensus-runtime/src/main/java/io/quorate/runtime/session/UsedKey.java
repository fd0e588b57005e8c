package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * An idempotency key that the group remembers. There may be millions, so each is held as one {@linkplain #pack packed}
 * array.
 *
 * @param deadlineMillis the group's time after which it is forgotten
 * @param checksum the CRC-32C of its command, to detect a reuse for another one
 * @param outcome the encoded outcome of its command
 */
record UsedKey(Bytes name, long deadlineMillis, int checksum, Bytes outcome) {

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final int NAME_OFFSET = HEADER_BYTES + 1;

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + outcome.size());
        outcome.copyTo(out.putLong(deadlineMillis).putInt(checksum));
        return Bytes.wrap(out.array());
    }

    static UsedKey decode(Bytes name, Bytes row) {
        ByteBuffer in = row.asByteBuffer();
        return new UsedKey(name, in.getLong(), in.getInt(), row.slice(HEADER_BYTES, row.size()));
    }

    /** The deadline, the checksum, the name after its length, and the outcome. */
    byte[] pack() {
        ByteBuffer out = ByteBuffer.allocate(NAME_OFFSET + name.size() + outcome.size());
        name.copyTo(out.putLong(deadlineMillis).putInt(checksum).put((byte) name.size()));
        outcome.copyTo(out);
        return out.array();
    }

    static UsedKey unpack(byte[] packed) {
        return new UsedKey(
                nameOf(packed),
                deadlineOf(packed),
                ByteBuffer.wrap(packed).getInt(Long.BYTES),
                Bytes.wrap(packed).slice(nameEnd(packed), packed.length));
    }

    static Bytes nameOf(byte[] packed) {
        return Bytes.wrap(packed, NAME_OFFSET, nameEnd(packed) - NAME_OFFSET);
    }

    static long deadlineOf(byte[] packed) {
        return Bytes.wrap(packed).getLong(0);
    }

    /** The order in which packed keys expire: by deadline, then by name. */
    static int compare(byte[] a, byte[] b) {
        int byDeadline = Long.compare(deadlineOf(a), deadlineOf(b));
        return byDeadline != 0
                ? byDeadline
                : Arrays.compareUnsigned(a, NAME_OFFSET, nameEnd(a), b, NAME_OFFSET, nameEnd(b));
    }

    private static int nameEnd(byte[] packed) {
        return NAME_OFFSET + Byte.toUnsignedInt(packed[HEADER_BYTES]);
    }
}
