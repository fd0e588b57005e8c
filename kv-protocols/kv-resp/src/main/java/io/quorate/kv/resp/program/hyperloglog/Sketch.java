package io.quorate.kv.resp.program.hyperloglog;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A HyperLogLog as a string in the format of Redis.
 *
 * <p>The header is {@code HYLL}, the encoding, three unused bytes, and a cached count as a little-endian long that is
 * negative if it is stale. The dense encoding packs the registers into six bits each, the lowest bit first. The sparse
 * encoding stores runs of equal registers, with each length and value reduced by 1: {@code 00llllll} and
 * {@code 01llllll llllllll} for zeros, and {@code 1vvvvvll} for other values.
 */
record Sketch(Bytes value) {

    private static final Bytes MAGIC = Text.bytes("HYLL");
    private static final int ENCODING_AT = 4;
    private static final int CACHE_AT = 8;
    private static final int HEADER_BYTES = 16;
    private static final byte DENSE = 0;
    private static final byte SPARSE = 1;
    private static final Bytes DENSE_START = MAGIC.concat(Bytes.wrap(new byte[] {DENSE}));
    private static final int DENSE_BYTES = HEADER_BYTES + Registers.COUNT * Registers.VALUE_BITS / Byte.SIZE;
    private static final int REGISTER_MASK = (1 << Registers.VALUE_BITS) - 1;

    private static final int SPARSE_BYTES_MAX = 3_000;
    private static final int SPARSE_VALUE_MAX = 32;
    private static final int VALUE_RUN_MAX = 4;
    private static final int SHORT_ZEROS_MAX = 64;
    private static final int VALUE_FLAG = 0x80;
    private static final int LONG_ZEROS_FLAG = 0x40;

    /** The sketch of a key that does not exist. */
    static final Sketch EMPTY = new Sketch(Text.bytes("HYLL\1" + "\0".repeat(11) + "\177\377"));

    /** Checks the header of a string. */
    static Sketch of(Bytes value) {
        if (value.size() < HEADER_BYTES
                || !value.startsWith(MAGIC)
                || (value.get(ENCODING_AT) != SPARSE
                        && (value.get(ENCODING_AT) != DENSE || value.size() != DENSE_BYTES))) {
            throw new RespError("WRONGTYPE Key is not a valid HyperLogLog string value.");
        }
        return new Sketch(value);
    }

    boolean isDense() {
        return value.get(ENCODING_AT) == DENSE;
    }

    static boolean isDense(StoredString string) {
        return string.size() == DENSE_BYTES && string.read(0, ENCODING_AT + 1).equals(DENSE_START);
    }

    /** Adds an element to a dense sketch in place, and returns whether its register has changed. */
    static boolean addToDense(StoredString string, Bytes element) {
        long hash = Murmur.hash(element);
        int bit = Registers.indexOf(hash) * Registers.VALUE_BITS;
        int at = HEADER_BYTES + bit / Byte.SIZE;
        int shift = bit % Byte.SIZE;
        Bytes old = string.read(at, at + 2);
        int pair = (old.get(0) & 0xFF) | (old.get(1) & 0xFF) << Byte.SIZE;
        if (Registers.rankOf(hash) <= ((pair >>> shift) & REGISTER_MASK)) {
            return false;
        }
        pair = (pair & ~(REGISTER_MASK << shift)) | Registers.rankOf(hash) << shift;
        byte[] raised = {(byte) pair, (byte) (pair >>> Byte.SIZE)};
        string.write(at, Bytes.wrap(raised, 0, Math.min(2, DENSE_BYTES - at)));
        byte lastOfCache = string.read(HEADER_BYTES - 1, HEADER_BYTES).get(0);
        if (lastOfCache >= 0) {
            string.write(HEADER_BYTES - 1, Bytes.wrap(new byte[] {(byte) (lastOfCache | 0x80)}));
        }
        return true;
    }

    /** The count that Redis has cached; negative if there is none. */
    long cachedCount() {
        return Long.reverseBytes(value.getLong(CACHE_AT));
    }

    /**
     * Raises each of the given registers to at least its value in this sketch. Throws if the sketch's runs are corrupt.
     */
    void mergeInto(Registers registers) {
        byte[] bytes = value.toByteArray();
        if (isDense()) {
            mergeDense(bytes, registers);
        } else {
            mergeSparse(bytes, registers);
        }
    }

    private static void mergeDense(byte[] bytes, Registers registers) {
        int index = 0;
        for (int at = HEADER_BYTES; at < DENSE_BYTES; at += 3) {
            int four = (bytes[at] & 0xFF) | (bytes[at + 1] & 0xFF) << 8 | (bytes[at + 2] & 0xFF) << 16;
            for (int i = 0; i < 4; i++) {
                registers.raise(index++, (four >>> (i * Registers.VALUE_BITS)) & REGISTER_MASK);
            }
        }
    }

    private static void mergeSparse(byte[] bytes, Registers registers) {
        int index = 0;
        int at = HEADER_BYTES;
        while (at < bytes.length && index < Registers.COUNT) {
            int code = Byte.toUnsignedInt(bytes[at++]);
            if (code >= VALUE_FLAG) {
                int end = index + code % VALUE_RUN_MAX + 1;
                for (int i = index; i < Math.min(end, Registers.COUNT); i++) {
                    registers.raise(i, (code - VALUE_FLAG) / VALUE_RUN_MAX + 1);
                }
                index = end;
            } else if (code < LONG_ZEROS_FLAG) {
                index += code + 1;
            } else if (at < bytes.length) {
                index += ((code - LONG_ZEROS_FLAG) << 8 | Byte.toUnsignedInt(bytes[at++])) + 1;
            }
        }
        if (index != Registers.COUNT || at != bytes.length) {
            throw new RespError("INVALIDOBJ Corrupted HLL object detected");
        }
    }

    /**
     * Encodes registers under the header of this sketch, with its cached count marked as stale. The result is sparse if
     * that is allowed and the registers fit.
     */
    Bytes with(Registers registers, boolean mayBeSparse) {
        ByteBuffer out = ByteBuffer.allocate(DENSE_BYTES);
        value.slice(0, HEADER_BYTES).copyTo(out);
        out.put(HEADER_BYTES - 1, (byte) (value.get(HEADER_BYTES - 1) | 0x80));
        if (mayBeSparse && putSparse(registers, out)) {
            out.put(ENCODING_AT, SPARSE);
            return Bytes.wrap(Arrays.copyOf(out.array(), out.position()));
        }
        putDense(registers, out.put(ENCODING_AT, DENSE).position(HEADER_BYTES));
        return Bytes.wrap(out.array());
    }

    private static void putDense(Registers registers, ByteBuffer out) {
        for (int index = 0; index < Registers.COUNT; index += 4) {
            int four = 0;
            for (int i = 0; i < 4; i++) {
                four |= registers.get(index + i) << (i * Registers.VALUE_BITS);
            }
            out.put((byte) four).put((byte) (four >>> 8)).put((byte) (four >>> 16));
        }
    }

    /** Writes the registers in the sparse (run-length) encoding, and returns whether they fit into it. */
    private static boolean putSparse(Registers registers, ByteBuffer out) {
        int index = 0;
        while (index < Registers.COUNT) {
            int register = registers.get(index);
            int end = registers.endOfRun(index);
            putRun(register, end - index, out);
            if (register > SPARSE_VALUE_MAX || out.position() > SPARSE_BYTES_MAX) {
                return false;
            }
            index = end;
        }
        return true;
    }

    private static void putRun(int register, int length, ByteBuffer out) {
        if (register > 0) {
            for (int left = length; left > 0; left -= VALUE_RUN_MAX) {
                int run = Math.min(left, VALUE_RUN_MAX);
                out.put((byte) (VALUE_FLAG + (register - 1) * VALUE_RUN_MAX + run - 1));
            }
        } else if (length > SHORT_ZEROS_MAX) {
            out.putShort((short) (LONG_ZEROS_FLAG << 8 | (length - 1)));
        } else {
            out.put((byte) (length - 1));
        }
    }
}
