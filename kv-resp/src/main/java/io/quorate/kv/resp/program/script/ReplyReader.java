package io.quorate.kv.resp.program.script;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.api.Bytes;
import io.quorate.kv.lua.value.Budget;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.resp.program.wire.Text;
import java.util.Objects;

/** Turns the encoded reply of a command into a Lua value. */
final class ReplyReader {

    private static final int VALUE_STEPS = 16;

    private final String reply;
    private final Budget budget;
    private int at;

    ReplyReader(Bytes reply, Budget budget) {
        budget.allocateString(reply.size());
        this.reply = Text.of(reply);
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
        char type = reply.charAt(at);
        int start = at + 1;
        int end = reply.indexOf('\r', start);
        at = end + 2;
        return switch (type) {
            case '+' -> tagged("ok", budget.substring(reply, start, end), budget);
            case '-' -> tagged("err", budget.substring(reply, start, end), budget);
            case '(' -> tagged("big_number", budget.substring(reply, start, end), budget);
            case ',' ->
                    tagged(
                            "double",
                            Objects.requireNonNull(
                                    NumberParser.parse(reply.substring(start, end), budget)),
                            budget);
            case ':' -> (double) Long.parseLong(reply, start, end, 10);
            case '#' -> reply.charAt(start) == 't';
            case '_' -> NIL;
            default -> sized(type, Integer.parseInt(reply, start, end, 10));
        };
    }

    private Object sized(char type, int size) {
        if (size < 0) {
            return false;
        } else if (type == '$' || type == '=') {
            int start = at;
            at += size + 2;
            return type == '$'
                    ? budget.substring(reply, start, start + size)
                    : verbatim(start, start + size);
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
    private Object verbatim(int start, int end) {
        LuaTable parts = tagged("string", budget.substring(reply, start + 4, end), budget);
        parts.put("format", budget.substring(reply, start, start + 3), budget);
        return tagged("verbatim_string", parts, budget);
    }
}
