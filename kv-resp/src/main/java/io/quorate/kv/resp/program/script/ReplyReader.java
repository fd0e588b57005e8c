package io.quorate.kv.resp.program.script;

import static io.quorate.kv.lua.value.Nil.NIL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.api.Bytes;
import io.quorate.kv.lua.value.Budget;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.resp.program.wire.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/** Turns the encoded reply of a command into a Lua value. */
final class ReplyReader {

    private static final int VALUE_STEPS = 16;

    /** The pieces after {@link #piece}. Each is dropped when it has been read. */
    private final Deque<Bytes> rest;

    private final Budget budget;
    private Bytes piece = Bytes.EMPTY;
    private int at;

    /**
     * @param isHeld whether the encoded reply counts as the script's memory
     */
    ReplyReader(Reply reply, boolean isHeld, Budget budget) {
        if (isHeld) {
            budget.allocateString(reply.size());
        }
        this.rest = new ArrayDeque<>(reply.pieces());
        this.budget = budget;
    }

    /**
     * Creates a table with one field, whose name is the type of the reply, such as {@code ok} or
     * {@code err}.
     */
    static LuaTable tagged(String tag, Object value, Budget budget) {
        LuaTable table = new LuaTable(budget);
        table.put(tag, value, budget);
        return table;
    }

    /**
     * Reads the next reply. It comes from one of the program's commands, so it is well-formed and
     * not deeply nested.
     */
    Object read() {
        budget.step(VALUE_STEPS);
        char type = next();
        return switch (type) {
            case '+' -> tagged("ok", budget.paid(line()), budget);
            case '-' -> tagged("err", budget.paid(line()), budget);
            case '(' -> tagged("big_number", budget.paid(line()), budget);
            case ',' ->
                    tagged(
                            "double",
                            Objects.requireNonNull(NumberParser.parse(line(), budget)),
                            budget);
            case ':' -> (double) number();
            case '#' -> line().equals("t");
            case '_' -> {
                skipLineEnd();
                yield NIL;
            }
            default -> sized(type, Math.toIntExact(number()));
        };
    }

    private Object sized(char type, int size) {
        if (size < 0) {
            return false;
        } else if (type == '$' || type == '=') {
            Object value = type == '$' ? string(size) : verbatim(size);
            skipLineEnd();
            return value;
        }
        LuaTable table = new LuaTable(budget);
        for (int i = 1; i <= size; i++) {
            switch (type) {
                case '%' -> table.put(read(), read(), budget);
                case '~' -> table.put(read(), true, budget);
                default -> table.put(i, read(), budget);
            }
        }
        return type == '*' ? table : tagged(type == '%' ? "map" : "set", table, budget);
    }

    /** Reads a verbatim string, which begins with a three-letter format and a colon. */
    private Object verbatim(int size) {
        String format = text(4).substring(0, 3);
        LuaTable parts = tagged("string", string(size - 4), budget);
        parts.put("format", budget.paid(format), budget);
        return tagged("verbatim_string", parts, budget);
    }

    private String string(int size) {
        budget.allocateString(size);
        return text(size);
    }

    private String text(int size) {
        byte[] text = new byte[size];
        for (int done = 0; done < size; ) {
            advance();
            int part = Math.min(size - done, piece.size() - at);
            piece.slice(at, at + part).copyTo(text, done);
            at += part;
            done += part;
        }
        return new String(text, ISO_8859_1);
    }

    /** Reads the rest of a line, and its end. */
    private String line() {
        StringBuilder line = new StringBuilder();
        for (char next = next(); next != '\r'; next = next()) {
            line.append(next);
        }
        next();
        return line.toString();
    }

    private void skipLineEnd() {
        next();
        next();
    }

    /** Reads a line that is an integer. */
    private long number() {
        long sign = 1;
        long number = 0;
        for (char next = next(); next != '\r'; next = next()) {
            if (next == '-') {
                sign = -1;
            } else {
                number = number * 10 + sign * (next - '0');
            }
        }
        next();
        return number;
    }

    private char next() {
        advance();
        return (char) Byte.toUnsignedInt(piece.get(at++));
    }

    private void advance() {
        while (at == piece.size()) {
            piece = rest.removeFirst();
            at = 0;
        }
    }
}
