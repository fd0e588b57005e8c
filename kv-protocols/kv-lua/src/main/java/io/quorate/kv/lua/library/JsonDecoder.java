package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.lua.value.ScriptBudget;
import java.util.ArrayDeque;
import java.util.Deque;

/** Reads JSON. Its errors name the tokens as {@code cjson} does. */
final class JsonDecoder {

    /** The letters after a backslash, and the characters that they stand for. */
    static final String ESCAPES = "\"\\/bfnrt";

    static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private static final int TOKEN_STEPS = 12;
    private static final int OPEN_TABLE_BYTES = 32;

    private enum Token {
        T_OBJ_BEGIN,
        T_OBJ_END,
        T_ARR_BEGIN,
        T_ARR_END,
        T_COLON,
        T_COMMA,
        T_STRING,
        T_NUMBER,
        T_BOOLEAN,
        T_NULL,
        T_END,
        T_ERROR
    }

    /** A table whose entries are being read. */
    private static final class OpenTable {
        final LuaTable table;
        final boolean isObject;
        int entries;

        OpenTable(LuaTable table, boolean isObject) {
            this.table = table;
            this.isObject = isObject;
        }
    }

    /**
     * The tables that are still open, the innermost first. Recursion would overflow the Java stack on deeply nested
     * JSON.
     */
    private final Deque<OpenTable> open = new ArrayDeque<>();

    private final JsonSettings settings;
    private final String text;
    private final ScriptBudget budget;
    private int at;
    private int tokenStart;
    private Token token = Token.T_END;

    /** The value of the current token, or the error message if the token is invalid. */
    private Object value = NIL;

    JsonDecoder(JsonSettings settings, String text, ScriptBudget budget) {
        this.settings = settings;
        this.text = text;
        this.budget = budget;
    }

    Object decode() {
        if (text.length() >= 2 && (text.charAt(0) == 0 || text.charAt(1) == 0)) {
            throw LuaError.inLibrary("JSON parser does not support UTF-16 or UTF-32");
        }
        advance();
        Object result = begin();
        while (!open.isEmpty()) {
            readNextEntry(open.element());
        }
        advance();
        expect(Token.T_END, "the end");
        return result;
    }

    /**
     * Returns the value that starts at the current token. An object or an array is returned as an empty table, and
     * filled later.
     */
    private Object begin() {
        if (token != Token.T_OBJ_BEGIN && token != Token.T_ARR_BEGIN) {
            return scalar();
        } else if (open.size() >= settings.decodeDepthMax) {
            throw tooDeep(open.size() + 1);
        }
        budget.allocate(OPEN_TABLE_BYTES);
        open.push(new OpenTable(new LuaTable(budget), token == Token.T_OBJ_BEGIN));
        return open.element().table;
    }

    private void readNextEntry(OpenTable current) {
        advance();
        if (token == (current.isObject ? Token.T_OBJ_END : Token.T_ARR_END)) {
            open.pop();
            return;
        }
        if (current.entries++ > 0) {
            expect(Token.T_COMMA, current.isObject ? "comma or object end" : "comma or array end");
            advance();
        }
        Object key = current.isObject ? readKey() : Double.valueOf(current.entries);
        current.table.put(key, begin(), budget);
    }

    private Object scalar() {
        return switch (token) {
            case T_STRING, T_NUMBER, T_BOOLEAN, T_NULL -> value;
            default -> throw unexpected("value");
        };
    }

    private Object readKey() {
        expect(Token.T_STRING, "object key string");
        Object key = value;
        advance();
        expect(Token.T_COLON, "colon");
        advance();
        return key;
    }

    private void expect(Token expected, String what) {
        if (token != expected) {
            throw unexpected(what);
        }
    }

    private LuaError unexpected(String expected) {
        Object found = token == Token.T_ERROR ? value : token;
        return LuaError.inLibrary("Expected " + expected + " but found " + found + " at character " + (tokenStart + 1));
    }

    private LuaError tooDeep(int depth) {
        return LuaError.inLibrary("Found too many nested data structures (" + depth + ") at character " + at);
    }

    private void advance() {
        int start = at;
        while (peek(0) == ' ' || peek(0) == '\t' || peek(0) == '\n' || peek(0) == '\r') {
            at++;
        }
        budget.step((long) TOKEN_STEPS + at - start);
        tokenStart = at;
        token = switch (peek(0)) {
            case 0 -> Token.T_END;
            case '{' -> symbol(Token.T_OBJ_BEGIN);
            case '}' -> symbol(Token.T_OBJ_END);
            case '[' -> symbol(Token.T_ARR_BEGIN);
            case ']' -> symbol(Token.T_ARR_END);
            case ':' -> symbol(Token.T_COLON);
            case ',' -> symbol(Token.T_COMMA);
            case '"' -> readString();
            default -> readWord();
        };
    }

    private Token symbol(Token symbol) {
        at++;
        return symbol;
    }

    private Token readWord() {
        if (text.startsWith("true", at) || text.startsWith("false", at)) {
            value = peek(0) == 't';
            at += value.toString().length();
            return Token.T_BOOLEAN;
        } else if (text.startsWith("null", at)) {
            value = JsonNull.VALUE;
            at += 4;
            return Token.T_NULL;
        }
        boolean isLenient = settings.decodesInvalidNumbers == JsonSettings.ON;
        boolean beginsLikeNumber = peek(0) == '-' || isDigit(peek(0));
        if (isNumberOutsideJson() && !isLenient) {
            return error(beginsLikeNumber ? "invalid number" : "invalid token");
        } else if (!beginsLikeNumber && !isNumberOutsideJson()) {
            return error("invalid token");
        }
        NumberParser parser = new NumberParser(text, at, budget);
        Double number = parser.read();
        if (number == null) {
            return error("invalid number");
        }
        at = parser.end();
        value = number;
        return Token.T_NUMBER;
    }

    /** Whether a plus sign, a leading zero, a hexadecimal number, infinity or NaN is next. */
    private boolean isNumberOutsideJson() {
        int sign = peek(0) == '-' ? 1 : 0;
        return peek(0) == '+'
                || (peek(sign) == '0' && ((peek(sign + 1) | 0x20) == 'x' || isDigit(peek(sign + 1))))
                || text.regionMatches(true, at + sign, "inf", 0, 3)
                || text.regionMatches(true, at + sign, "nan", 0, 3);
    }

    private Token readString() {
        int start = ++at;
        while (peek(0) != '"' && peek(0) != '\\' && peek(0) != 0) {
            at++;
        }
        budget.step(at - start);
        if (peek(0) == '"') {
            value = budget.substring(text, start, at++);
            return Token.T_STRING;
        }
        Buffer result = new Buffer(budget).add(text, start, at);
        while (peek(0) != '"') {
            if (peek(0) == 0) {
                return error("unexpected end of string");
            } else if (peek(0) != '\\') {
                result.addByte(text.charAt(at++));
            } else if (ESCAPES.indexOf(peek(1)) >= 0) {
                result.addByte(ESCAPED.charAt(ESCAPES.indexOf(peek(1))));
                at += 2;
            } else if (peek(1) != 'u') {
                return error("invalid escape code");
            } else if (!readCodePoint(result)) {
                return error("invalid unicode escape code");
            }
        }
        at++;
        value = result.build();
        return Token.T_STRING;
    }

    /** Appends an escaped character, or a pair of surrogates, as UTF-8. */
    private boolean readCodePoint(Buffer result) {
        int first = codeUnit(0);
        if (first < 0 || Character.isLowSurrogate((char) first)) {
            return false;
        }
        int codePoint = first;
        if (Character.isHighSurrogate((char) first)) {
            int second = codeUnit(6);
            if (second < 0 || !Character.isLowSurrogate((char) second)) {
                return false;
            }
            codePoint = Character.toCodePoint((char) first, (char) second);
        }
        for (byte part : Character.toString(codePoint).getBytes(UTF_8)) {
            result.addByte(part);
        }
        at += 6 * Character.charCount(codePoint);
        return true;
    }

    private int codeUnit(int ahead) {
        int unit = peek(ahead) == '\\' && peek(ahead + 1) == 'u' ? 0 : -1;
        for (int i = 2; i < 6 && unit >= 0; i++) {
            int digit = NumberParser.digit(peek(ahead + i), 16);
            unit = digit < 0 ? -1 : unit * 16 + digit;
        }
        return unit;
    }

    private Token error(String what) {
        tokenStart = at;
        value = what;
        return Token.T_ERROR;
    }

    private char peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : 0;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
