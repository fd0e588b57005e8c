package io.quorate.cli.kv;

import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Splits a line of the shell or of a transaction file into words, and quotes words. Words are separated by white space,
 * or enclosed in double quotes, which allow backslash escapes.
 */
final class LineTokenizer {

    private static final int HEX_DIGITS = 2;
    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("\\x");

    private LineTokenizer() {}

    /**
     * Splits a line into unquoted words. A word that starts with # begins a comment.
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
            default -> throw new UsageException("'\\" + c + "' is none of \\n, \\t, \\\", \\\\, \\xHH");
        };
    }

    /** Quotes a word if that is needed to type it as one word. */
    static String quoted(String word) {
        boolean isPlain = !word.isEmpty()
                && word.charAt(0) != '#'
                && word.chars().noneMatch(c -> Character.isWhitespace(c) || c == '"')
                && isVisible(word);
        return isPlain ? word : enclosed(word);
    }

    /** A key or value for a terminal: quoted and escaped if it has invisible characters. */
    static String shown(String word) {
        boolean looksEnclosed = word.startsWith("\"") && word.contains("\\");
        return isVisible(word) && !looksEnclosed ? word : enclosed(word);
    }

    /** Whether a string has neither control characters nor bytes that are invalid in UTF-8. */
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
                        default -> isVisible(letter) ? letter : ESCAPES.formatHex(ByteText.bytes(letter));
                    });
        }
        return enclosed.append('"').toString();
    }
}
