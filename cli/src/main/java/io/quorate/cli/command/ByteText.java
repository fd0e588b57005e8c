package io.quorate.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/**
 * Converts any bytes to a string and back without loss. Valid UTF-8 becomes text; each other byte becomes a surrogate
 * from U+DC80 to U+DCFF, which no valid text contains.
 */
public final class ByteText {

    private static final int SURROGATES = 0xDC00;
    private static final int ASCII_END = 0x80;
    private static final int BYTE_MAX = 0xFF;

    private ByteText() {}

    public static String of(byte[] bytes) {
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        CoderResult result = decoder.decode(in, text, true);
        while (result.isError()) {
            for (int i = 0; i < result.length(); i++) {
                text.put(of(in.get() & BYTE_MAX));
            }
            result = decoder.decode(in, text, true);
        }
        return text.flip().toString();
    }

    /** The character for a single byte from 0 to 255: ASCII, or else a surrogate. */
    public static char of(int value) {
        return (char) (value < ASCII_END ? value : SURROGATES + value);
    }

    /** Converts a string back to its bytes. */
    public static byte[] bytes(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        int from = 0;
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            if (isByte(text.codePointAt(at))) {
                bytes.writeBytes(text.substring(from, at).getBytes(UTF_8));
                bytes.write(text.charAt(at) - SURROGATES);
                from = at + 1;
            }
        }
        bytes.writeBytes(text.substring(from).getBytes(UTF_8));
        return bytes.toByteArray();
    }

    /** Whether a string came from valid UTF-8, and so contains no escaped byte. */
    public static boolean isText(String text) {
        return text.codePoints().noneMatch(ByteText::isByte);
    }

    /** Whether a code point is an escaped byte, which was not valid UTF-8. */
    public static boolean isByte(int codePoint) {
        return codePoint >= SURROGATES + ASCII_END && codePoint <= SURROGATES + BYTE_MAX;
    }
}
