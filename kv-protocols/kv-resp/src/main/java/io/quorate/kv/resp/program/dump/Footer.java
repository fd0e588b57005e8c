package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.RespError;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.stream.LongStream;

/** The end of a DUMP payload: the version of the RDB format, and a CRC-64 of all that precedes it. */
public final class Footer {

    public static final int BYTES = Short.BYTES + Long.BYTES;

    /** The RDB version that Redis 7.0 writes. */
    static final short VERSION = 10;

    /** The newest RDB version that is known to encode values in the same way. */
    private static final int VERSION_MAX = 12;

    private static final long JONES_POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final long[] REMAINDERS =
            LongStream.range(0, 1 << Byte.SIZE).map(Footer::remainder).toArray();

    private Footer() {}

    /** Appends the footer to an encoded value, which gives a payload for DUMP. */
    public static Bytes append(Bytes value) {
        return appendTo(new RdbOutput().raw(value)).join();
    }

    static Pieces appendTo(RdbOutput value) {
        long crc = 0;
        for (Bytes piece : value.littleEndian(VERSION, Short.BYTES).pieces().toList()) {
            crc = checksum(crc, piece);
        }
        return value.littleEndian(crc, Long.BYTES).pieces();
    }

    /** Checks a payload's footer, and returns its encoded value. */
    static ByteBuffer strip(Bytes payload) {
        if (payload.size() < BYTES || !isValid(payload)) {
            throw new RespError("ERR DUMP payload version or checksum are wrong");
        }
        return payload.slice(0, payload.size() - BYTES).asByteBuffer();
    }

    private static boolean isValid(Bytes payload) {
        ByteBuffer footer = payload.slice(payload.size() - BYTES, payload.size())
                .asByteBuffer()
                .order(ByteOrder.LITTLE_ENDIAN);
        return Short.toUnsignedInt(footer.getShort()) <= VERSION_MAX
                && footer.getLong() == checksum(0, payload.slice(0, payload.size() - Long.BYTES));
    }

    static long checksum(long before, Bytes bytes) {
        long crc = before;
        for (int i = 0; i < bytes.size(); i++) {
            crc = REMAINDERS[(int) (crc ^ bytes.get(i)) & 0xff] ^ (crc >>> Byte.SIZE);
        }
        return crc;
    }

    private static long remainder(long oneByte) {
        long crc = oneByte;
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            crc = (crc >>> 1) ^ (-(crc & 1) & JONES_POLYNOMIAL);
        }
        return crc;
    }
}
