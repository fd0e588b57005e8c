package io.quorate.kv.lua.compiler;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import java.util.HashMap;
import java.util.Map;

/** Splits source text into tokens. The parsers inspect the current token, and then advance. */
final class Lexer {

    private static final int END = -1;
    private static final int CONSTANT_BYTES = 96;

    private final String text;
    private final Source source;
    private final ScriptBudget budget;
    private final Map<String, String> strings = new HashMap<>();
    private int at;
    private int line = 1;
    private int previousLine = 1;
    private int tokenStart;
    private Token token = Token.UNKNOWN;
    private Object value = NIL;

    Lexer(String text, Source source, ScriptBudget budget) {
        this.text = text;
        this.source = source;
        this.budget = budget;
        advance();
    }

    Token token() {
        return token;
    }

    /** The value of the current name, number or string. */
    Object value() {
        return value;
    }

    int line() {
        return line;
    }

    /** The line of the token before the current one. */
    int previousLine() {
        return previousLine;
    }

    Source source() {
        return source;
    }

    /** Charges the budget for memory that the compiler uses. */
    void allocate(long bytes) {
        budget.allocate(bytes);
        source.addBytes(bytes);
    }

    void enterLevel() {
        if (!budget.tryEnter()) {
            throw errorWithoutToken("chunk has too many syntax levels");
        }
    }

    void leaveLevel() {
        budget.leave();
    }

    /** Advances if the current token is this one. */
    boolean accept(Token expected) {
        if (token != expected) {
            return false;
        }
        advance();
        return true;
    }

    void expect(Token expected) {
        if (!accept(expected)) {
            throw error("'" + expected.text + "' expected");
        }
    }

    void expectClosing(Token closing, Token opening, int openingLine) {
        if (token != closing && line != openingLine) {
            throw error(
                    "'" + closing.text + "' expected (to close '" + opening.text + "' at line " + openingLine + ")");
        }
        expect(closing);
    }

    String expectName() {
        Object name = value;
        expect(Token.NAME);
        return (String) name;
    }

    /** Whether the token after the current one is {@code =}. */
    boolean isFollowedByAssign() {
        int savedAt = at;
        int savedLine = line;
        skipSpaceAndComments();
        boolean isAssign = peek(0) == '=' && peek(1) != '=';
        at = savedAt;
        line = savedLine;
        return isAssign;
    }

    LuaError error(String message) {
        if (token == Token.UNKNOWN && text.charAt(tokenStart) < ' ') {
            return errorNear(message, "char(" + (int) text.charAt(tokenStart) + ")");
        }
        return errorNear(message, token == Token.END_OF_TEXT ? token.text : tokenText());
    }

    private String tokenText() {
        return text.substring(tokenStart, at);
    }

    private LuaError errorNear(String message, String near) {
        return errorWithoutToken(message + " near '" + Values.excerpt(near) + "'");
    }

    private LuaError errorWithoutToken(String message) {
        return LuaError.of(budget.paid(source.syntaxLabel() + ":" + line + ": " + message));
    }

    void advance() {
        previousLine = line;
        skipSpaceAndComments();
        tokenStart = at;
        int c = peek(0);
        if (c == END) {
            token = Token.END_OF_TEXT;
        } else if (isDigit(c) || (c == '.' && isDigit(peek(1)))) {
            readNumber();
        } else if (isWordPart(c)) {
            skipWord();
            String word = text.substring(tokenStart, at);
            token = Token.of(word, Token.NAME);
            value = shared(word);
        } else if (c == '"' || c == '\'') {
            value = shared(readQuoted(c));
            token = Token.STRING;
        } else if (c == '[' && (peek(1) == '[' || peek(1) == '=')) {
            readLongString();
        } else {
            readSymbol(c);
        }
    }

    private void skipSpaceAndComments() {
        while (true) {
            if (isNewline(peek(0))) {
                skipNewline();
            } else if (NumberParser.isSpace(peek(0))) {
                at++;
            } else if (peek(0) == '-' && peek(1) == '-') {
                at += 2;
                skipComment();
            } else {
                return;
            }
        }
    }

    private void skipComment() {
        int level = bracketLevel('[');
        if (level >= 0) {
            readLongBrackets(level, "comment");
            return;
        }
        while (peek(0) != END && !isNewline(peek(0))) {
            at++;
        }
    }

    private void readSymbol(int c) {
        at++;
        if (c == '.') {
            while (peek(0) == '.' && at - tokenStart < 3) {
                at++;
            }
        } else if (peek(0) == '=' && "=~<>".indexOf(c) >= 0) {
            at++;
        }
        token = Token.of(text.substring(tokenStart, at), Token.UNKNOWN);
    }

    private void readNumber() {
        while (isDigit(peek(0)) || peek(0) == '.') {
            at++;
        }
        if ((peek(0) | 0x20) == 'e' && (peek(1) == '+' || peek(1) == '-')) {
            at += 2;
        }
        skipWord();
        Double number = NumberParser.parse(text.substring(tokenStart, at), budget);
        if (number == null) {
            throw errorNear("malformed number", tokenText());
        }
        allocate(Census.VALUE_BYTES);
        value = number;
        token = Token.NUMBER;
    }

    private String readQuoted(int quote) {
        StringBuilder result = new StringBuilder();
        for (at++; peek(0) != quote; ) {
            if (peek(0) == END || isNewline(peek(0))) {
                throw errorNear("unfinished string", peek(0) == END ? Token.END_OF_TEXT.text : tokenText());
            }
            char c = text.charAt(at++);
            if (c != '\\') {
                result.append(c);
            } else if (peek(0) != END) {
                result.append(readEscape());
            }
        }
        at++;
        return result.toString();
    }

    private char readEscape() {
        if (isNewline(peek(0))) {
            skipNewline();
            return '\n';
        }
        if (!isDigit(peek(0))) {
            char c = text.charAt(at++);
            int known = "abfnrtv".indexOf(c);
            return known < 0 ? c : "\007\b\f\n\r\t\013".charAt(known);
        }
        int backslash = at - 1;
        int code = 0;
        while (at - backslash <= 3 && isDigit(peek(0))) {
            code = code * 10 + text.charAt(at++) - '0';
        }
        if (code > 255) {
            at = backslash;
            throw errorNear("escape sequence too large", tokenText());
        }
        return (char) code;
    }

    private void readLongString() {
        int level = bracketLevel('[');
        if (level < 0) {
            do {
                at++;
            } while (peek(0) == '=');
            throw errorNear("invalid long string delimiter", tokenText());
        }
        value = shared(readLongBrackets(level, "string"));
        token = Token.STRING;
    }

    private String readLongBrackets(int level, String what) {
        at += level + 2;
        if (isNewline(peek(0))) {
            skipNewline();
        }
        StringBuilder result = new StringBuilder();
        while (bracketLevel(']') != level) {
            if (peek(0) == END) {
                throw errorNear("unfinished long " + what, Token.END_OF_TEXT.text);

            } else if (isNewline(peek(0))) {
                skipNewline();
                result.append('\n');
            } else {
                result.append(text.charAt(at++));
            }
        }
        at += level + 2;
        return result.toString();
    }

    /** The level of the long bracket that starts here, which is its number of equals signs; -1 if none starts here. */
    private int bracketLevel(char bracket) {
        if (peek(0) != bracket) {
            return -1;
        }
        int level = 0;
        while (peek(level + 1) == '=') {
            level++;
        }
        return peek(level + 1) == bracket ? level : -1;
    }

    private void skipNewline() {
        at += isNewline(peek(1)) && peek(1) != peek(0) ? 2 : 1;
        line++;
    }

    private void skipWord() {
        while (isWordPart(peek(0))) {
            at++;
        }
    }

    /** Interns a string constant, which saves memory and speeds up comparisons. */
    private String shared(String string) {
        String known = strings.putIfAbsent(string, string);
        if (known != null) {
            return known;
        }
        allocate((long) CONSTANT_BYTES + string.length());
        return string;
    }

    private int peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : END;
    }

    private static boolean isNewline(int c) {
        return c == '\n' || c == '\r';
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static boolean isWordPart(int c) {
        return c == '_' || NumberParser.digit(c, 36) >= 0;
    }
}
