package io.quorate.kv.resp.program.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.Bytes;
import java.util.OptionalLong;

/** Converts between bytes and strings with one character per byte (ISO 8859-1), so that no byte is lost. */
public final class Text {

    private Text() {}

    public static String of(Bytes bytes) {
        return new String(bytes.toByteArray(), ISO_8859_1);
    }

    public static String of(Pieces pieces) {
        return new String(pieces.toByteArray(), ISO_8859_1);
    }

    public static Bytes bytes(String text) {
        return Bytes.wrap(text.getBytes(ISO_8859_1));
    }

    /** A number in decimal digits. */
    public static Bytes bytes(long number) {
        return bytes(Long.toString(number));
    }

    /** The number of decimal digits of a number, without its sign. */
    public static int digits(long number) {
        int digits = 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            digits++;
        }
        return digits;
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

    /** Parses a decimal integer without a plus sign, spaces or leading zeros; empty for anything else. */
    public static OptionalLong integer(Bytes bytes) {
        int first = !bytes.isEmpty() && bytes.get(0) == '-' ? 1 : 0;
        if (first == bytes.size() || (bytes.get(first) == '0' && bytes.size() > 1)) {
            return OptionalLong.empty();
        }
        // Counts downwards, since the smallest number has no positive counterpart.
        long lowest = first == 1 ? Long.MIN_VALUE : -Long.MAX_VALUE;
        long negated = 0;
        for (int i = first; i < bytes.size(); i++) {
            int digit = bytes.get(i) - '0';
            if (digit < 0 || digit > 9 || negated < lowest / 10 || negated * 10 < lowest + digit) {
                return OptionalLong.empty();
            }
            negated = negated * 10 - digit;
        }
        return OptionalLong.of(first == 1 ? negated : -negated);
    }

    /** Like {@link #integer}, but throws a {@link RespError} for invalid input. */
    public static long requireInteger(Bytes bytes) {
        return integer(bytes).orElseThrow(() -> new RespError("ERR value is not an integer or out of range"));
    }
}
