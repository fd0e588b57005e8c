package io.quorate.support;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text as editors and shells save it: in UTF-8 or UTF-16, with a byte order mark or without. The mark is removed.
 */
public final class SavedText {

    private static final char MARK = '\uFEFF';

    private SavedText() {}

    /**
     * The text of a file.
     *
     * @throws CharacterCodingException if it is in another encoding
     */
    public static String read(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /**
     * The text in {@code bytes}.
     *
     * @throws CharacterCodingException if they are in another encoding
     */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        String text =
                encoding(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
    }

    /**
     * Detects the encoding of {@code bytes}: UTF-16 or, by default, UTF-8. Without a byte order mark, a zero byte next
     * to the first letter means UTF-16, since text never contains the character NUL.
     */
    public static Charset encoding(byte[] bytes) {
        if (bytes.length < 2 || bytes.length % 2 != 0) {
            return StandardCharsets.UTF_8;
        }
        int first = bytes[0] & 0xFF;
        int second = bytes[1] & 0xFF;
        if ((first == 0xFF && second == 0xFE) || (first != 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if ((first == 0xFE && second == 0xFF) || (first == 0 && second != 0)) {
            return StandardCharsets.UTF_16BE;
        }
        return StandardCharsets.UTF_8;
    }
}
