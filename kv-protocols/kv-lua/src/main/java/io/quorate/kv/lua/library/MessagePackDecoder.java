package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;

/** Decodes MessagePack. Like {@code cmsgpack}, it supports neither binary nor extension types. */
final class MessagePackDecoder {

    private static final int VALUE_STEPS = 8;

    private final String data;
    private final ScriptBudget budget;
    private int at;

    MessagePackDecoder(String data, int offset, ScriptBudget budget) {
        this.data = data;
        this.at = offset;
        this.budget = budget;
    }

    int offset() {
        return at;
    }

    Object read() {
        budget.step(VALUE_STEPS);
        int tag = (int) unsigned(1);
        if (tag >= 0x80 && tag <= 0x9f) {
            return table(tag & 0xf, tag < 0x90);
        } else if (tag >= 0xdc && tag <= 0xdf) {
            return table(unsigned(2 << (tag & 1)), tag >= 0xde);
        }
        return scalar(tag);
    }

    private Object scalar(int tag) {
        if (tag < 0x80 || tag >= 0xe0) {
            return (double) (byte) tag;
        } else if (tag < 0xc0) {
            return string(tag & 0x1f);
        }
        return switch (tag) {
            case 0xc0 -> NIL;
            case 0xc2 -> false;
            case 0xc3 -> true;
            case 0xca -> (double) Float.intBitsToFloat((int) unsigned(Float.BYTES));
            case 0xcb -> Double.longBitsToDouble(unsigned(Double.BYTES));
            case 0xcc, 0xcd, 0xce, 0xcf -> (double) unsigned(1 << (tag - 0xcc));
            case 0xd0, 0xd1, 0xd2, 0xd3 -> (double) signed(1 << (tag - 0xd0));
            case 0xd9, 0xda, 0xdb -> string(unsigned(1 << (tag - 0xd9)));
            default -> throw LuaError.inLibrary("Bad data format in input.");
        };
    }

    private LuaTable table(long count, boolean isMap) {
        if (!budget.tryEnter()) {
            throw LuaError.inLibrary("stack overflow (MessagePack data is nested too deeply)");
        }
        LuaTable table = new LuaTable(budget);
        for (long i = 1; i <= count; i++) {
            Object key = isMap ? read() : Double.valueOf((double) i);
            table.put(key, read(), budget);
        }
        budget.leave();
        return table;
    }

    private String string(long length) {
        require(length);
        at += (int) length;
        return budget.substring(data, at - (int) length, at);
    }

    private long signed(int size) {
        int unused = Long.SIZE - 8 * size;
        return unsigned(size) << unused >> unused;
    }

    private long unsigned(int size) {
        require(size);
        long bits = 0;
        for (int i = 0; i < size; i++) {
            bits = bits << 8 | data.charAt(at++);
        }
        return bits;
    }

    private void require(long bytes) {
        if (bytes > data.length() - at) {
            throw LuaError.inLibrary("Missing bytes in input.");
        }
    }
}
