package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;

/** Encodes values as MessagePack, each in its shortest form. A value that MessagePack cannot represent becomes nil. */
final class MessagePackEncoder {

    /** A table that is nested inside this many tables is encoded as nil. This also stops cycles. */
    private static final int NESTING_MAX = 16;

    private static final int VALUE_STEPS = 8;

    private final ScriptBudget budget;
    private final Buffer out;

    MessagePackEncoder(ScriptBudget budget) {
        this.budget = budget;
        this.out = new Buffer(budget);
    }

    String encode(Object[] values) {
        for (Object value : values) {
            write(value, 0);
        }
        return out.build();
    }

    private void write(Object value, int nesting) {
        budget.step(VALUE_STEPS);
        if (value instanceof String text) {
            writeString(text);
        } else if (value instanceof Double number) {
            writeNumber(number);
        } else if (value instanceof Boolean truth) {
            out.addByte(truth ? 0xc3 : 0xc2);
        } else if (value instanceof LuaTable table && nesting < NESTING_MAX) {
            writeTable(table, nesting + 1);
        } else {
            out.addByte(0xc0);
        }
    }

    private void writeString(String text) {
        if (text.length() >= 32 && text.length() <= 0xff) {
            tagged(0xd9, text.length(), 1);
        } else {
            writeLength(text.length(), 0xa0, 32, 0xda);
        }
        out.add(text);
    }

    private void writeNumber(double number) {
        long whole = Values.toLong(number);
        if ((double) whole == number) {
            writeInteger(whole);
        } else if ((double) (float) number == number) {
            tagged(0xca, Float.floatToIntBits((float) number), Float.BYTES);
        } else {
            tagged(0xcb, Double.doubleToLongBits(number), Double.BYTES);
        }
    }

    private void writeInteger(long value) {
        if (value >= -32 && value <= 127) {
            out.addByte((int) value);
            return;
        }
        int bits = value < 0
                ? Long.SIZE + 1 - Long.numberOfLeadingZeros(~value)
                : Long.SIZE - Long.numberOfLeadingZeros(value);
        int sizeClass = bits <= 8 ? 0 : bits <= 16 ? 1 : bits <= 32 ? 2 : 3;
        tagged((value < 0 ? 0xd0 : 0xcc) + sizeClass, value, 1 << sizeClass);
    }

    /** A table is an array if its keys are exactly 1 to n. */
    private void writeTable(LuaTable table, int nesting) {
        int count = 0;
        for (int at = table.nextPosition(0, budget); at >= 0; at = table.nextPosition(at + 1, budget)) {
            count++;
        }
        boolean isArray = true;
        for (int key = 1; key <= count && isArray; key++) {
            isArray = table.get(key, budget) != NIL;
        }
        writeLength(count, isArray ? 0x90 : 0x80, 16, isArray ? 0xdc : 0xde);
        for (int at = table.nextPosition(0, budget); at >= 0; at = table.nextPosition(at + 1, budget)) {
            if (!isArray) {
                write(table.keyAt(at), nesting);
            }
            write(table.valueAt(at), nesting);
        }
    }

    /**
     * Writes a tag with a length. A short length is stored in the tag itself. The tag for a 32-bit length is
     * {@code tagFor16Bits + 1}.
     */
    private void writeLength(int length, int shortTag, int shortEnd, int tagFor16Bits) {
        if (length < shortEnd) {
            out.addByte(shortTag | length);
        } else if (length <= 0xffff) {
            tagged(tagFor16Bits, length, 2);
        } else {
            tagged(tagFor16Bits + 1, length, 4);
        }
    }

    private void tagged(int tag, long bits, int size) {
        out.addByte(tag).addInteger(bits, size, true);
    }
}
