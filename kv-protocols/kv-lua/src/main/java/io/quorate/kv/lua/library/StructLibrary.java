package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Call;
import java.util.ArrayList;
import java.util.List;

/** The table {@code struct}: packs values into bytes by a format, with the sizes of x86-64. */
final class StructLibrary {

    private StructLibrary() {}

    static LuaTable create() {
        return new Library("struct")
                .function("pack", StructLibrary::pack)
                .function("size", StructLibrary::size)
                .function("unpack", StructLibrary::unpack)
                .build();
    }

    private static Object pack(Call call) {
        StructFormat format = new StructFormat(call);
        Buffer result = new Buffer(call.budget());
        int argument = 2;
        while (format.next()) {
            for (int i = format.padding(result.length()); i > 0; i--) {
                result.addByte(0);
            }
            switch (format.letter()) {
                case 'x' -> result.addByte(0);
                case 'c', 's' -> packString(call, argument++, format, result);
                default ->
                    result.addInteger(
                            bits(format.letter(), call.number(argument++)), format.size(), format.isBigEndian());
            }
        }
        return result.build();
    }

    private static long bits(char letter, double number) {
        return switch (letter) {
            case 'f' -> Float.floatToIntBits((float) number);
            case 'd' -> Double.doubleToLongBits(number);
            default -> Values.toUnsignedLong(number);
        };
    }

    private static void packString(Call call, int argument, StructFormat format, Buffer result) {
        String text = call.string(argument);
        if (text.length() < format.size()) {
            throw call.badArgument(argument + 1, "string too short");
        }
        result.add(text, 0, format.size() == 0 ? text.length() : format.size());
        if (format.letter() == 's') {
            result.addByte(0);
        }
    }

    private static Object unpack(Call call) {
        StructFormat format = new StructFormat(call);
        String data = call.string(2);
        long at = call.whole(3, 1) - 1;
        if (at < 0) {
            throw call.badArgument(3, "offset must be 1 or greater");
        }
        List<Object> values = new ArrayList<>();
        while (format.next()) {
            at += format.padding(at);
            long size = format.letter() == 'c' && format.size() == 0 ? takeSize(values, call) : format.size();
            if (size < 0 || at < 0 || size > data.length() - at) {
                throw call.badArgument(2, "data string too short");
            } else if (!call.hasRoomFor(values.size() + 2L)) {
                throw LuaError.inLibrary("stack overflow (too many results)");
            }
            at = read(format, data, (int) at, (int) size, values, call.budget());
        }
        values.add(at + 1.0);
        return values.toArray();
    }

    /** Removes and returns the last unpacked value, which the format item {@code c0} uses as its size. */
    private static long takeSize(List<Object> values, Call call) {
        Double size = values.isEmpty() ? null : Values.asNumber(values.remove(values.size() - 1), call.budget());
        if (size == null) {
            throw LuaError.inLibrary("format 'c0' needs a previous size");
        }
        return Values.toLong(size);
    }

    /** Unpacks one item of the format into {@code values}, and returns the offset in {@code data} after that item. */
    private static int read(
            StructFormat format, String data, int at, int size, List<Object> values, ScriptBudget budget) {
        switch (format.letter()) {
            case 'x' -> {}
            case 'c' -> values.add(budget.substring(data, at, at + size));
            case 's' -> {
                int zero = data.indexOf(0, at);
                if (zero < 0) {
                    budget.stepOver(data.length());
                    throw LuaError.inLibrary("unfinished string in data");
                }
                values.add(budget.substring(data, at, zero));
                return zero + 1;
            }
            default -> values.add(number(format, data, at));
        }
        return at + size;
    }

    private static double number(StructFormat format, String data, int at) {
        int size = format.size();
        long bits = 0;
        for (int i = 0; i < size; i++) {
            bits = bits << 8 | data.charAt(at + (format.isBigEndian() ? i : size - 1 - i));
        }
        int unused = Math.max(0, Long.SIZE - 8 * size);
        return switch (format.letter()) {
            case 'f' -> Float.intBitsToFloat((int) bits);
            case 'd' -> Double.longBitsToDouble(bits);
            case 'b', 'h', 'i', 'l' -> (double) (bits << unused >> unused);
            default -> Values.fromUnsignedLong(bits);
        };
    }

    private static Object size(Call call) {
        StructFormat format = new StructFormat(call);
        long size = 0;
        while (format.next()) {
            if (format.letter() == 's') {
                throw call.badArgument(1, "option 's' has no fixed size");
            } else if (format.letter() == 'c' && format.size() == 0) {
                throw call.badArgument(1, "option 'c0' has no fixed size");
            }
            size += (long) format.padding(size) + format.size();
        }
        return (double) size;
    }
}
