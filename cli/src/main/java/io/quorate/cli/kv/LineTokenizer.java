package io.quorate.cli.kv;

import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The words of a line: separated by blanks, or enclosed in quotation marks, which allow escapes
 * with a backslash.
 */
final class LineTokenizer {

    private static final int HEX_DIGITS = 2;
    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");

    private LineTokenizer() {}

    /**
     * The words of a line, without quotation marks; none after a # that begins a word.
     *
     * @throws UsageException if a closing quotation mark is missing
     */
    static List<String> of(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            char c = line.charAt(at);
            if (c == '#') {
                break;
            }
            if (Character.isWhitespace(c)) {
                at++;
            } else if (c == '"') {
                at = quoted(line, at + 1, words);
            } else {
                int end = at;
                while (end < line.length() && !Character.isWhitespace(line.charAt(end))) {
                    end++;
                }
                words.add(line.substring(at, end));
                at = end;
            }
        }
        return words;
    }

    private static int quoted(String line, int from, List<String> words) {
        StringBuilder word = new StringBuilder();
        for (int at = from; at < line.length(); at++) {
            char c = line.charAt(at);
            if (c == '"') {
                words.add(word.toString());
                return requireBlank(line, at + 1);
            }
            if (c == '\\' && line.startsWith("x", at + 1)) {
                word.append(ByteText.of(hex(line, at + 2)));
                at += 1 + HEX_DIGITS;
            } else if (c == '\\' && at + 1 < line.length()) {
                at++;
                word.append(escaped(line.charAt(at)));
            } else {
                word.append(c);
            }
        }
        throw new UsageException("a closing quotation mark is missing");
    }

    private static int requireBlank(String line, int at) {
        if (at < line.length() && !Character.isWhitespace(line.charAt(at))) {
            throw new UsageException("a blank is missing after a closing quotation mark");
        }
        return at;
    }

    private static int hex(String line, int at) {
        try {
            return HexFormat.fromHexDigits(line, at, Math.min(at + HEX_DIGITS, line.length()));
        } catch (IllegalArgumentException e) {
            throw new UsageException("two hexadecimal digits are missing after '\\x'");
        }
    }

    private static char escaped(char c) {
        return switch (c) {
            case 'n' -> '\n';
            case 't' -> '\t';
            case '"', '\\' -> c;
            default ->
                    throw new UsageException(
                            "'\\" + c + "' is none of \\n, \\t, \\\", \\\\, \\xHH");
        };
    }

    /** A word as it must be typed in a line. */
    static String quoted(String word) {
        boolean isPlain =
                !word.isEmpty()
                        && word.charAt(0) != '#'
                        && word.chars().noneMatch(c -> Character.isWhitespace(c) || c == '"')
                        && isVisible(word);
        return isPlain ? word : enclosed(word);
    }

    /**
     * A key or value for people: unchanged, or, if some of it is invisible, in quotation marks with
     * escapes, as it can be typed in a line.
     */
    static String shown(String word) {
        boolean looksEnclosed = word.startsWith("\"") && word.contains("\\");
        return isVisible(word) && !looksEnclosed ? word : enclosed(word);
    }

    /** Whether a string has neither control characters nor bytes that are no text. */
    private static boolean isVisible(String word) {
        return word.codePoints().noneMatch(c -> Character.isISOControl(c) || ByteText.isByte(c));
    }

    private static String enclosed(String word) {
        StringBuilder enclosed = new StringBuilder("\"");
        for (int codePoint : word.codePoints().toArray()) {
            String letter = Character.toString(codePoint);
            enclosed.append(
                    switch (letter) {
                        case "\n" -> "\\n";
                        case "\t" -> "\\t";
                        case "\"", "\\" -> "\\" + letter;
                        default ->
                                isVisible(letter)
                                        ? letter
                                        : ESCAPES.formatHex(ByteText.bytes(letter));
                    });
        }
        return enclosed.append('"').toString();
    }
}
