package io.quorate.codec.records;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * The numbers that stand for names in the bytes.
 *
 * <p>The original components of a record are numbered from 1, in the order of their names, which keeps the bytes short.
 * That is safe because the number of the enclosing kind or newer component is a hash over all those names and types: if
 * one of them changes, the bytes are refused.
 */
final class FieldNumbers {

    /** The lowest number of a kind, or of a component with {@link Since}. */
    static final int FIRST_HASHED = 1 << 28;

    private static final int SHAPE_BITS = 20;

    private FieldNumbers() {}

    /** The number of a kind, or of a component with {@link Since}. */
    static int of(String name, String shape) {
        return FIRST_HASHED | (crc(name) & 0xFF) << SHAPE_BITS | (crc(name + ":" + shape) & ((1 << SHAPE_BITS) - 1));
    }

    /** Whether two numbers may stem from one name. It lets a message guess which record has changed. */
    static boolean mayShareName(int one, int other) {
        return one >>> SHAPE_BITS == other >>> SHAPE_BITS;
    }

    static int ofConstant(String name) {
        return crc(name) & (FIRST_HASHED - 1);
    }

    private static int crc(String text) {
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }
}
