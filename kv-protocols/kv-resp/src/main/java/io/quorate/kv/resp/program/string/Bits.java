package io.quorate.kv.resp.program.string;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Span;
import io.quorate.kv.resp.program.data.StoredString;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;

/** Bit operations on strings. Bit 0 is the most significant bit of the first byte; bits beyond the end are 0. */
final class Bits {

    private static final long OFFSET_MAX = (1L << 32) - 1;

    private static final long PART_BITS = (long) StoredString.PART_BYTES * Byte.SIZE;

    private Bits() {}

    /** Parses an offset in units of {@code unitBits}, and returns it in bits. */
    static long offset(Bytes text, int unitBits) {
        long units = Text.integer(text).orElse(-1);
        if (units < 0 || units > OFFSET_MAX / unitBits) {
            throw new RespError("ERR bit offset is not an integer or out of range");
        }
        return units * unitBits;
    }

    static long get(StoredString string, long offset, int width) {
        return get(bytesOf(string, offset, width), offset % Byte.SIZE, width);
    }

    /** Sets bits that are within the string. It writes nothing if they have these values already. */
    static void set(StoredString string, long offset, int width, long bits) {
        Bytes old = bytesOf(string, offset, width);
        byte[] changed = old.toByteArray();
        set(changed, offset % Byte.SIZE, width, bits);
        if (!old.equals(Bytes.wrap(changed))) {
            string.write((int) (offset / Byte.SIZE), Bytes.wrap(changed));
        }
    }

    private static Bytes bytesOf(StoredString string, long offset, long width) {
        return string.read((int) (offset / Byte.SIZE), (int) ((offset + width - 1) / Byte.SIZE + 1));
    }

    static long count(StoredString string, Span bits) {
        long count = 0;
        for (long at = bits.first(); at <= bits.last(); at += PART_BITS) {
            long width = Math.min(PART_BITS, bits.last() + 1 - at);
            count += count(bytesOf(string, at, width), within(at, width));
        }
        return count;
    }

    /** The offset of the first bit in the span that has the given value; -1 if there is none. */
    static long find(StoredString string, Span bits, boolean set) {
        for (long at = bits.first(); at <= bits.last(); at += PART_BITS) {
            long width = Math.min(PART_BITS, bits.last() + 1 - at);
            long found = find(bytesOf(string, at, width), within(at, width), set);
            if (found >= 0) {
                return at - at % Byte.SIZE + found;
            }
        }
        return -1;
    }

    /** The place of some bits in the bytes that {@link #bytesOf} reads for them. */
    private static Span within(long offset, long width) {
        return new Span(offset % Byte.SIZE, offset % Byte.SIZE + width - 1);
    }

    static long get(Bytes value, long offset, int width) {
        long bits = 0;
        for (long at = offset; at < offset + width; at++) {
            int index = (int) (at / Byte.SIZE);
            bits = bits << 1 | (index < value.size() && (value.get(index) & mask(at)) != 0 ? 1 : 0);
        }
        return bits;
    }

    static void set(byte[] value, long offset, int width, long bits) {
        for (int i = 0; i < width; i++) {
            long at = offset + width - 1 - i;
            int index = (int) (at / Byte.SIZE);
            value[index] = (byte) (((bits >>> i) & 1) == 1 ? value[index] | mask(at) : value[index] & ~mask(at));
        }
    }

    static long count(Bytes value, Span bits) {
        long count = 0;
        for (int i = (int) (bits.first() / Byte.SIZE); i <= bits.last() / Byte.SIZE; i++) {
            count += Integer.bitCount(value.get(i) & mask(bits, i));
        }
        return count;
    }

    static long find(Bytes value, Span bits, boolean set) {
        for (int i = (int) (bits.first() / Byte.SIZE); i <= bits.last() / Byte.SIZE; i++) {
            int found = (set ? value.get(i) : ~value.get(i)) & mask(bits, i);
            if (found != 0) {
                return (long) i * Byte.SIZE + Integer.numberOfLeadingZeros(found << 24);
            }
        }
        return -1;
    }

    private static int mask(long offset) {
        return 0x80 >>> (int) (offset % Byte.SIZE);
    }

    /** The mask of those bits of one byte that are within a span. */
    private static int mask(Span bits, int index) {
        long begin = (long) index * Byte.SIZE;
        return (0xff >>> (int) Math.max(0, bits.first() - begin))
                & (0xff << (int) Math.max(0, begin + 7 - bits.last()));
    }
}
