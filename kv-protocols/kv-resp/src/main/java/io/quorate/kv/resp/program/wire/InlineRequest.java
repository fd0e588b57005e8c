package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Parses an inline request: a line of words, with quotes and escapes as in a shell. */
public final class InlineRequest {

    private final String line;
    private int at;

    private InlineRequest(String line) {
        this.line = line;
    }

    /** The words of a line; throws a {@link ProtocolException} if its quotes are unbalanced. */
    public static Request parse(String line) {
        return new Request(new InlineRequest(line).words());
    }

    private List<Bytes> words() {
        List<Bytes> words = new ArrayList<>();
        for (; at < line.length(); at++) {
            if (!isAtWordEnd()) {
                words.add(Text.bytes(word()));
            }
        }
        return words;
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        while (!isAtWordEnd()) {
            char letter = next();
            if (letter == '"' || letter == '\'') {
                readQuoted(letter, word);
            } else {
                word.append(letter);
            }
        }
        return word.toString();
    }

    private void readQuoted(char quote, StringBuilder word) {
        for (char letter = next(); letter != quote; letter = next()) {
            boolean escapes = letter == '\\' && (quote == '"' || line.startsWith("'", at));
            word.append(escapes ? escaped() : letter);
        }
        if (!isAtWordEnd()) {
            throw unbalanced();
        }
    }

    private char escaped() {
        char letter = next();
        if (letter == 'x' && isHexDigit(at) && isHexDigit(at + 1)) {
            at += 2;
            return (char) HexFormat.fromHexDigits(line, at - 2, at);
        }
        int control = "nrtba".indexOf(letter);
        return control < 0 ? letter : "\n\r\t\b\007".charAt(control);
    }

    private boolean isHexDigit(int index) {
        return index < line.length() && HexFormat.isHexDigit(line.charAt(index));
    }

    private boolean isAtWordEnd() {
        return at == line.length() || " \t\r\n".indexOf(line.charAt(at)) >= 0;
    }

    private char next() {
        if (at == line.length()) {
            throw unbalanced();
        }
        return line.charAt(at++);
    }

    private static ProtocolException unbalanced() {
        return new ProtocolException("unbalanced quotes in request");
    }
}
