package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.lua.vm.Call;

/** Iterates over the items of a {@code struct} format string, and applies the options between them. */
final class StructFormat {

    private static final int INTEGER_BYTES_MAX = 32;
    private static final int ITEM_STEPS = 8;

    private final Call call;
    private final String format;
    private int at;
    private boolean isBigEndian;
    private int alignment = 1;
    private char letter;
    private int size;

    /** The format is the call's first argument. */
    StructFormat(Call call) {
        this.call = call;
        this.format = call.string(1);
    }

    /** Advances to the next item. Returns false at the end. */
    boolean next() {
        while (at < format.length() && format.charAt(at) != 0) {
            call.budget().step(ITEM_STEPS);
            letter = format.charAt(at++);
            switch (letter) {
                case ' ' -> {}
                case '<', '>' -> isBigEndian = letter == '>';
                case '!' -> alignment = readAlignment();
                default -> {
                    size = readSize();
                    return true;
                }
            }
        }
        return false;
    }

    char letter() {
        return letter;
    }

    /** The size of the current item in bytes, or 0 for a string of variable length. */
    int size() {
        return size;
    }

    boolean isBigEndian() {
        return isBigEndian;
    }

    /** The number of padding bytes that align the current item at this offset. */
    int padding(long offset) {
        if (size == 0 || letter == 'c') {
            return 0;
        }
        int unit = Math.min(size, alignment);
        return (int) ((unit - (offset & (unit - 1))) & (unit - 1));
    }

    private int readAlignment() {
        int value = readNumber(Long.BYTES);
        if (Integer.bitCount(value) != 1) {
            throw LuaError.inLibrary("alignment " + value + " is not a power of 2");
        }
        return value;
    }

    private int readSize() {
        return switch (letter) {
            case 's' -> 0;
            case 'b', 'B', 'x' -> 1;
            case 'h', 'H' -> 2;
            case 'f' -> 4;
            case 'l', 'L', 'T', 'd' -> 8;
            case 'c' -> readNumber(1);
            case 'i', 'I' -> {
                int bytes = readNumber(Integer.BYTES);
                if (bytes > INTEGER_BYTES_MAX) {
                    throw LuaError.inLibrary(
                            "integral size " + bytes + " is larger than limit of " + INTEGER_BYTES_MAX);
                }
                yield bytes;
            }
            default -> throw call.badArgument(1, "invalid format option '" + letter + "'");
        };
    }

    private int readNumber(int otherwise) {
        int start = at;
        long value = 0;
        while (at < format.length() && NumberParser.digit(format.charAt(at), 10) >= 0) {
            call.budget().step(1);
            value = value * 10 + format.charAt(at++) - '0';
            if (value > Integer.MAX_VALUE) {
                throw LuaError.inLibrary("integral size overflow");
            }
        }
        return at == start ? otherwise : (int) value;
    }
}
