package io.quorate.runtime.storage;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The location of a byte in a log: the storage's random ID ({@code incarnation}), the segment, and
 * the offset within the segment.
 */
record LogLocation(UUID incarnation, long segment, long offset) {

    private static final int BYTES = 4 * Long.BYTES;

    /**
     * A new checksum seeded with this location, so that data is valid only where it was written.
     */
    CRC32C beginChecksum() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putLong(incarnation.getMostSignificantBits());
        bytes.putLong(incarnation.getLeastSignificantBits());
        bytes.putLong(segment).putLong(offset);
        CRC32C crc = new CRC32C();
        crc.update(bytes.flip());
        return crc;
    }
}
