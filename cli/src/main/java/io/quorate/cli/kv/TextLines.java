package io.quorate.cli.kv;

import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import io.quorate.support.SavedText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines in UTF-8 or UTF-16, with or without a byte order mark, and with any line endings. Detecting the encoding
 * requires that the text starts with an ASCII character.
 */
final class TextLines {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Maps each byte to one character, so that UTF-8 can be validated line by line. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    private final BufferedReader lines;
    private final Charset encoding;

    private TextLines(BufferedReader lines, Charset encoding) {
        this.lines = lines;
        this.encoding = encoding;
    }

    static TextLines of(InputStream in) throws IOException {
        PushbackInputStream all = new PushbackInputStream(in, 2);
        byte[] start = all.readNBytes(2);
        all.unread(start);
        Charset detected = SavedText.encoding(start);
        Charset encoding = detected.equals(StandardCharsets.UTF_8) ? BYTES : detected;
        return new TextLines(new BufferedReader(new InputStreamReader(all, encoding.newDecoder())), encoding);
    }

    /**
     * The next line; null at the end.
     *
     * @throws UsageException if it is in another encoding
     */
    @Nullable
    String next() throws IOException {
        String line;
        try {
            line = lines.readLine();
        } catch (CharacterCodingException e) {
            throw new UsageException("this or a later line is not UTF-16, with which the text began: is it cut off?");
        }
        if (line == null) {
            return null;
        }
        String text = encoding.equals(BYTES) ? ByteText.of(line.getBytes(BYTES)) : line;
        if (!ByteText.isText(text)) {
            throw new UsageException(
                    "the line is not UTF-8: save the text as UTF-8, or write bytes as \\xHH in" + " quotation marks");
        }
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
