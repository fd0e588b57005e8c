package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.NumberFormat;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.LuaFix;
import io.quorate.kv.lua.vm.Machine;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;

/** Writes a value as JSON. A table is an array if all its keys are positive whole numbers. */
final class JsonEncoder {

    private static final int OPEN_TABLE_BYTES = 32;

    /** A table whose entries are being written. */
    private static final class OpenTable {
        final LuaTable table;
        final int arrayLength;
        int next;

        OpenTable(LuaTable table, int arrayLength) {
            this.table = table;
            this.arrayLength = arrayLength;
        }
    }

    /**
     * The tables that are still open, the innermost first. Recursion would overflow the Java stack on deeply nested
     * tables.
     */
    private final Deque<OpenTable> open = new ArrayDeque<>();

    private final JsonSettings settings;
    private final ScriptBudget budget;
    private final Buffer out;

    /** A table with a larger key is an object. */
    private final double indexMax;

    JsonEncoder(JsonSettings settings, Machine machine) {
        this.settings = settings;
        this.budget = machine.budget();
        this.indexMax = machine.has(LuaFix.JSON_LARGE_KEYS) ? Integer.MAX_VALUE : Double.POSITIVE_INFINITY;
        this.out = new Buffer(budget);
    }

    String encode(Object value) {
        begin(value);
        while (!open.isEmpty()) {
            writeNextEntry(open.element());
        }
        return out.build();
    }

    private void begin(Object value) {
        if (!(value instanceof LuaTable table)) {
            writeScalar(value);
            return;
        }
        if (open.size() >= settings.encodeDepthMax) {
            throw LuaError.inLibrary("Cannot serialise, excessive nesting (" + (open.size() + 1) + ")");
        }
        budget.allocate(OPEN_TABLE_BYTES);
        open.push(new OpenTable(table, arrayLength(table)));
        out.addByte(open.element().arrayLength > 0 ? '[' : '{');
    }

    private void writeNextEntry(OpenTable current) {
        boolean isArray = current.arrayLength > 0;
        int at = isArray ? current.next : current.table.nextPosition(current.next, budget);
        if (isArray ? at == current.arrayLength : at < 0) {
            out.addByte(isArray ? ']' : '}');
            open.pop();
            return;
        }
        out.add(current.next == 0 ? "" : ",");
        current.next = at + 1;
        if (isArray) {
            begin(current.table.get(at + 1, budget));
        } else {
            writeKey(current.table.keyAt(at));
            begin(current.table.valueAt(at));
        }
    }

    /** The largest key if the table is encoded as an array; 0 if it is encoded as an object. */
    private int arrayLength(LuaTable table) {
        int largest = 0;
        long count = 0;
        for (int at = table.nextPosition(0, budget); at >= 0; at = table.nextPosition(at + 1, budget)) {
            if (!(table.keyAt(at) instanceof Double key) || key < 1 || key > indexMax || key != Math.floor(key)) {
                return 0;
            }
            largest = Math.max(largest, key.intValue());
            count++;
        }
        if (settings.sparseRatio == 0
                || largest <= count * settings.sparseRatio
                || largest <= settings.sparseSafeLength) {
            return largest;
        } else if (settings.convertsSparseArrays == JsonSettings.OFF) {
            throw refusal(table, "excessively sparse array");
        }
        return 0;
    }

    private void writeKey(Object key) {
        if (key instanceof String text) {
            writeString(text);
        } else if (key instanceof Double number) {
            writeString(format(number));
        } else {
            throw refusal(key, "table key must be a number or string");
        }
        out.addByte(':');
    }

    private void writeScalar(Object value) {
        if (value instanceof String text) {
            writeString(text);
        } else if (value instanceof Double number) {
            out.add(format(number));
        } else if (value instanceof Boolean) {
            out.add(value.toString());
        } else if (value == NIL || value instanceof JsonNull) {
            out.add("null");
        } else {
            throw refusal(value, "type not supported");
        }
    }

    private String format(double number) {
        if (!Double.isFinite(number) && settings.encodesInvalidNumbers != JsonSettings.ON) {
            if (settings.encodesInvalidNumbers == JsonSettings.AS_NULL) {
                return "null";
            }
            throw refusal(number, "must not be NaN or Inf");
        }
        return Double.isNaN(number) ? "nan" : NumberFormat.general(number, settings.digits, budget);
    }

    private void writeString(String text) {
        out.addByte('"');
        budget.step(text.length());
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c == '"' || c == '\\' || c == '/' || c == 127) {
                int escape = JsonDecoder.ESCAPED.indexOf(c);
                out.add(text, copied, i).addByte('\\');
                if (escape >= 0) {
                    out.addByte(JsonDecoder.ESCAPES.charAt(escape));
                } else {
                    out.addByte('u').add(HexFormat.of().toHexDigits(c));
                }
                copied = i + 1;
            }
        }
        out.add(text, copied, text.length()).addByte('"');
    }

    private static LuaError refusal(Object value, String why) {
        return LuaError.inLibrary("Cannot serialise " + Values.typeName(value) + ": " + why);
    }
}
