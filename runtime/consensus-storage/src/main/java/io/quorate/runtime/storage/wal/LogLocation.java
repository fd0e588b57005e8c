package io.quorate.runtime.storage.wal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The location of a byte in a log: the storage's random ID ({@code incarnation}), the segment, and the offset within
 * the segment.
 */
public record LogLocation(UUID incarnation, long segment, long offset) {

    private static final int BYTES = 4 * Long.BYTES;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /**
     * The checksum of this location and of a range of a buffer, so that data is valid only where it was written. No
     * other thread may use the buffer meanwhile: its position and limit are moved, and then restored.
     */
    public int checksum(ByteBuffer buffer, int from, int to) {
        byte[] seed = new byte[BYTES];
        LONGS.set(seed, 0, incarnation.getMostSignificantBits());
        LONGS.set(seed, Long.BYTES, incarnation.getLeastSignificantBits());
        LONGS.set(seed, 2 * Long.BYTES, segment);
        LONGS.set(seed, 3 * Long.BYTES, offset);
        CRC32C crc = new CRC32C();
        crc.update(seed, 0, BYTES);
        int position = buffer.position();
        int limit = buffer.limit();
        crc.update(buffer.limit(to).position(from));
        buffer.limit(limit).position(position);
        return (int) crc.getValue();
    }
}
