package io.quorate.kv.resp.program.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.Bytes;
import java.util.OptionalLong;

/**
 * Converts between bytes and strings with one character per byte (ISO 8859-1), so that no byte is
 * lost.
 */
public final class Text {

    private static final int INTEGER_LETTERS_MAX = 20;

    private Text() {}

    public static String of(Bytes bytes) {
        return new String(bytes.toByteArray(), ISO_8859_1);
    }

    public static Bytes bytes(String text) {
        return Bytes.wrap(text.getBytes(ISO_8859_1));
    }

    /** A number in decimal digits. */
    public static Bytes bytes(long number) {
        return bytes(Long.toString(number));
    }

    /** Converts to a lower-case string, changing only ASCII letters. */
    public static String lowerCase(Bytes bytes) {
        byte[] letters = bytes.toByteArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'A' && letters[i] <= 'Z') {
                letters[i] = (byte) (letters[i] - 'A' + 'a');
            }
        }
        return new String(letters, ISO_8859_1);
    }

    /**
     * Parses a decimal integer without a plus sign, spaces or leading zeros; empty for anything
     * else.
     */
    public static OptionalLong integer(Bytes bytes) {
        if (bytes.size() > INTEGER_LETTERS_MAX) {
            return OptionalLong.empty();
        }
        String text = of(bytes);
        try {
            long value = Long.parseLong(text);
            return Long.toString(value).equals(text)
                    ? OptionalLong.of(value)
                    : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    /** Like {@link #integer}, but throws a {@link RespError} for invalid input. */
    public static long requireInteger(Bytes bytes) {
        return integer(bytes)
                .orElseThrow(() -> new RespError("ERR value is not an integer or out of range"));
    }
}
