package io.quorate.runtime.support;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Computes CRC32C checksums. */
public final class Checksums {

    private Checksums() {}

    public static int of(Bytes bytes) {
        CRC32C crc = new CRC32C();
        bytes.update(crc);
        return (int) crc.getValue();
    }

    /** The checksum of a buffer's first {@code length} bytes. The buffer's position is ignored and unchanged. */
    public static int ofPrefix(ByteBuffer buffer, int length) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.duplicate().position(0).limit(length));
        return (int) crc.getValue();
    }
}
