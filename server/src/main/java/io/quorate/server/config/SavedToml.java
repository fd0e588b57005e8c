package io.quorate.server.config;

import io.quorate.api.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tomlj.Toml;
import org.tomlj.TomlParseResult;

/**
 * A TOML file, read leniently enough for what editors save. Its comments may be in any encoding;
 * the rest must be UTF-8.
 *
 * @param text the text
 * @param parsed the parsed text
 */
record SavedToml(String text, TomlParseResult parsed) {

    /** The character that decoding substitutes for invalid UTF-8. */
    private static final String UNKNOWN = "\uFFFD";

    /**
     * The largest file that is read. A larger one is unlikely to be a config, and would use too
     * much memory.
     */
    private static final int BYTES_MAX = 2 << 20;

    static SavedToml read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(BYTES_MAX + 1);
        }
        if (content.length > BYTES_MAX) {
            throw new IOException("it has more than the 2 MiB that a config may have");
        }
        try {
            return of(SavedText.decode(content));
        } catch (CharacterCodingException e) {
            SavedToml read = of(new String(content, StandardCharsets.UTF_8));
            if (read.parsed.hasErrors() || read.parsed.toJson().contains(UNKNOWN)) {
                throw new IOException(
                        "line " + read.lineWithUnknown() + " is not UTF-8: save the file as UTF-8",
                        e);
            }
            return read;
        }
    }

    private static SavedToml of(String saved) {
        // Some editors end lines with only a carriage return, which TOML does not allow.
        String text = saved.contains("\n") ? saved : saved.replace('\r', '\n');
        return new SavedToml(text, Toml.parse(text));
    }

    /** The number of the first line with invalid UTF-8 outside a comment. */
    private long lineWithUnknown() {
        return 1
                + text.lines()
                        .takeWhile(line -> !line.replaceFirst("#.*", "").contains(UNKNOWN))
                        .count();
    }
}
