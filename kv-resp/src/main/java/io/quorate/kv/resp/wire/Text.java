package io.quorate.kv.resp.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.Bytes;
import java.util.OptionalLong;

/** Bytes as text, one character for each, so that no byte is lost. */
public final class Text {

    private static final int INTEGER_LETTERS_MAX = 20;

    private Text() {}

    public static String of(Bytes bytes) {
        return new String(bytes.toByteArray(), ISO_8859_1);
    }

    public static Bytes bytes(String text) {
        return Bytes.wrap(text.getBytes(ISO_8859_1));
    }

    /** Changes only the letters of ASCII. */
    public static String lowerCase(Bytes bytes) {
        byte[] letters = bytes.toByteArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'A' && letters[i] <= 'Z') {
                letters[i] = (byte) (letters[i] - 'A' + 'a');
            }
        }
        return new String(letters, ISO_8859_1);
    }

    /** A decimal integer without plus sign, spaces or leading zeros; empty for anything else. */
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

    /** The same, but throws a {@link RespError} for anything else. */
    public static long requireInteger(Bytes bytes) {
        return integer(bytes)
                .orElseThrow(() -> new RespError("ERR value is not an integer or out of range"));
    }
}
