package io.quorate.config.reader;

import io.quorate.api.internal.TypedText;
import io.quorate.support.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tomlj.Toml;
import org.tomlj.TomlParseError;
import org.tomlj.TomlParseResult;

/**
 * A TOML file, read leniently enough for what editors save. Its comments may be in any encoding; the rest must be
 * UTF-8.
 *
 * @param text the text
 * @param parsed the parsed text
 */
public record SavedToml(String text, TomlParseResult parsed) {

    /** The character that decoding substitutes for invalid UTF-8. */
    private static final String UNKNOWN = "\uFFFD";

    /** The largest file that is read. A larger one is unlikely to be a config, and would use too much memory. */
    private static final int BYTES_MAX = 2 << 20;

    /** A string that is never closed matches too, so that no text is scanned twice. */
    private static final Pattern STRING_OR_COMMENT = Pattern.compile(String.join(
            "|",
            "(?s)\"{3}(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"{0,5}",
            "'{3}(?:[^']++|'(?!''))*+'{0,5}",
            "\"(?:[^\"\\\\\n]++|\\\\.)*+\"?",
            "'[^'\n]*+'?",
            "#[^\n]*+"));

    private static final Pattern TYPOGRAPHIC_QUOTE = Pattern.compile("[\\p{Pi}\\p{Pf}\\u201A\\u201E]");

    /** The usual cause and the way out, by a part of the parser's message. */
    private static final Map<String, String> CAUSES = Map.of(
            "expected a value", "needs a value here: write text in quotes, and true or false in lower case",
            "previously defined", "has a key or table twice: merge the two",
            "Invalid escape", "has a backslash in double quotes: write such a path in single quotes");

    public static SavedToml read(Path file) throws IOException {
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
                throw new IOException("line " + read.lineWithUnknown() + " is not UTF-8: save the file as UTF-8", e);
            }
            return read;
        }
    }

    private static SavedToml of(String saved) throws IOException {
        // Some editors end lines with only a carriage return, which TOML does not allow.
        String text = saved.contains("\n") ? saved : saved.replace('\r', '\n');
        try {
            return new SavedToml(text, Toml.parse(withPlainSpaces(text)));
        } catch (AssertionError e) {
            // With -ea, the parser can fail while it skips a mistake.
            throw new IOException("it is not valid TOML: look for a table's header without its ']'", e);
        }
    }

    /** Replaces what was pasted between tokens; strings and comments stay as they are. */
    private static String withPlainSpaces(String text) {
        StringBuilder plain = new StringBuilder();
        Matcher kept = STRING_OR_COMMENT.matcher(text);
        int end = 0;
        while (kept.find()) {
            plain.append(TypedText.plain(text.substring(end, kept.start()))).append(kept.group());
            end = kept.end();
        }
        return plain.append(TypedText.plain(text.substring(end))).toString();
    }

    /** The message for an error of syntax, with its likely cause. */
    String explain(TomlParseError error) {
        String line =
                text.lines().skip(error.position().line() - 1L).findFirst().orElse("");
        String bare = STRING_OR_COMMENT.matcher(line).replaceAll("");
        if (TYPOGRAPHIC_QUOTE.matcher(line.replaceFirst("#.*", "")).find()) {
            return "has typographic quotes: write plain ones, as in engine = \"raft\"";
        }
        if (bare.contains(Expansion.OPENING)) {
            return "has a variable outside of quotes: write \"${NAME}\", also for a number";
        }
        String message = String.valueOf(error.getMessage());
        return CAUSES.entrySet().stream()
                .filter(cause -> message.contains(cause.getKey()))
                .map(cause -> "%s (%s)".formatted(cause.getValue(), message))
                .findFirst()
                .orElse("is not valid TOML here (" + message + ")");
    }

    /** The number of the first line with invalid UTF-8 outside a comment. */
    private long lineWithUnknown() {
        return 1
                + text.lines()
                        .takeWhile(line -> !line.replaceFirst("#.*", "").contains(UNKNOWN))
                        .count();
    }
}
