package io.quorate.kv.resp.program.script;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.api.Bytes;
import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.ReplySink;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.LongPredicate;

/**
 * The reply of a command to a script. Its parts become a Lua value only once the command has ended: that is charged to
 * the script, and the command may still fail.
 *
 * <p>Invariant: a part is dropped only if those before it exceed the script's memory, so that {@link #read} fails
 * before it would reach that part.
 */
final class ScriptReply implements ReplySink {
    private static final int VALUE_STEPS = 16;

    /** A type and the end of a line. */
    private static final int LINE_BYTES = 3;

    private static final int LINE_END_BYTES = 2;

    /** The start of an array, a set or a map. */
    private record Aggregate(char type, int size) {}

    private record Line(char type, String text) {}

    /** Those records, strings as {@link Bytes} or {@link Pieces}, and finished Lua values. */
    private final Deque<Object> parts = new ArrayDeque<>(1);

    private final LongPredicate fits;
    private int size;

    /** A lower bound for what {@link #read} allocates. */
    private long valueBytes;

    /** @param fits whether a script may have this much memory */
    ScriptReply(LongPredicate fits) {
        this.fits = fits;
    }

    /** Creates a table with one field, whose name is the type of the reply, such as {@code ok} or {@code err}. */
    static LuaTable tagged(String tag, Object value, ScriptBudget budget) {
        LuaTable table = new LuaTable(budget);
        table.put(tag, value, budget);
        return table;
    }

    @Override
    public void number(char type, long number) {
        count((long) LINE_BYTES + (number < 0 ? 1 : 0) + Text.digits(number));
        if (type == ':') {
            keep((double) number);
        } else {
            keep(number < 0 ? false : new Aggregate(type, Math.toIntExact(number)));
        }
    }

    @Override
    public void line(char type, String text) {
        count((long) LINE_BYTES + text.length());
        keep(
                switch (type) {
                    case '_' -> NIL;
                    case '#' -> text.equals("t");
                    default -> new Line(type, text);
                });
    }

    @Override
    public void bulk(Bytes value) {
        countBulk(value.size());
        keep(value);
    }

    @Override
    public void bulk(Pieces value) {
        countBulk(value.size());
        keep(value);
    }

    @Override
    public ReplySink another() {
        return new ScriptReply(fits);
    }

    @Override
    public void append(ReplySink other) {
        count(other.size());
        ((ScriptReply) other).parts.forEach(this::keep);
    }

    @Override
    public int size() {
        return size;
    }

    private void countBulk(int bytes) {
        count((long) LINE_BYTES + Text.digits(bytes) + bytes + LINE_END_BYTES);
    }

    private void count(long bytes) {
        size = Math.toIntExact(size + bytes);
    }

    private void keep(Object part) {
        if (valueBytes == 0 || fits.test(valueBytes)) {
            parts.add(part);
            valueBytes += bytesMin(part);
        }
    }

    private static long bytesMin(Object part) {
        if (part instanceof Bytes string) {
            return ScriptBudget.stringBytes(string.size());
        } else if (part instanceof Pieces string) {
            return ScriptBudget.stringBytes(string.size());
        } else if (part instanceof Double) {
            // The number's slot in its table.
            return Census.VALUE_BYTES;
        }
        // A table takes more than an empty string.
        return part instanceof Aggregate || part instanceof Line ? ScriptBudget.stringBytes(0) : 0;
    }

    /** Takes the next value. No command's reply is deeply nested. */
    Object read(ScriptBudget budget) {
        budget.step(VALUE_STEPS);
        Object part = parts.removeFirst();
        if (part instanceof Bytes string) {
            budget.allocateString(string.size());
            return Text.of(string);
        } else if (part instanceof Pieces string) {
            budget.allocateString(string.size());
            return Text.of(string);
        } else if (part instanceof Aggregate aggregate) {
            return table(aggregate, budget);
        }
        return part instanceof Line line ? table(line, budget) : part;
    }

    private LuaTable table(Aggregate aggregate, ScriptBudget budget) {
        char type = aggregate.type();
        LuaTable table = new LuaTable(budget);
        for (int i = 1; i <= aggregate.size(); i++) {
            switch (type) {
                case '%' -> table.put(read(budget), read(budget), budget);
                case '~' -> table.put(read(budget), true, budget);
                default -> table.put(i, read(budget), budget);
            }
        }
        return type == '*' ? table : tagged(type == '%' ? "map" : "set", table, budget);
    }

    private static LuaTable table(Line line, ScriptBudget budget) {
        String text = line.text();
        return switch (line.type()) {
            case '+' -> tagged("ok", budget.paid(text), budget);
            case '-' -> tagged("err", budget.paid(text), budget);
            case '(' -> tagged("big_number", budget.paid(text), budget);
            default -> tagged("double", Objects.requireNonNull(NumberParser.parse(text, budget)), budget);
        };
    }
}
