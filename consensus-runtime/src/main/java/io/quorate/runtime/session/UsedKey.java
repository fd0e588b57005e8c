package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * An idempotency key that the group remembers.
 *
 * @param deadlineMillis the group's time after which it is forgotten
 * @param checksum the CRC-32C of its command, to detect a reuse for another one
 * @param outcome the encoded outcome of its command
 */
record UsedKey(Bytes name, long deadlineMillis, int checksum, Bytes outcome) {

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    Bytes encode() {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + outcome.size());
        outcome.copyTo(out.putLong(deadlineMillis).putInt(checksum));
        return Bytes.wrap(out.array());
    }

    static UsedKey decode(Bytes name, Bytes row) {
        ByteBuffer in = row.asByteBuffer();
        return new UsedKey(name, in.getLong(), in.getInt(), row.slice(HEADER_BYTES, row.size()));
    }
}
