package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.NumberFormat;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Call;
import java.util.List;

/** The settings of one {@code cjson} table. They last for one run. */
final class JsonSettings {

    /**
     * The first of the values of an on/off setting: {@code OFF}, {@code ON} and {@code AS_NULL}. Only
     * {@code encode_invalid_numbers} accepts {@code AS_NULL}.
     */
    static final int OFF = 0;

    static final int ON = 1;
    static final int AS_NULL = 2;

    private static final List<String> SWITCH_WORDS = List.of("off", "on", "null");

    int convertsSparseArrays = OFF;
    int sparseRatio = 2;
    int sparseSafeLength = 10;
    int encodeDepthMax = 1000;
    int decodeDepthMax = 1000;
    int digits = NumberFormat.LUA_DIGITS;
    int keepsBuffer = ON;
    int encodesInvalidNumbers = OFF;
    int decodesInvalidNumbers = ON;

    Object encodeSparseArray(Call call) {
        checkCount(call, 3);
        convertsSparseArrays = choice(call, convertsSparseArrays, ON);
        sparseRatio = integer(call, 2, sparseRatio, 0, Integer.MAX_VALUE);
        sparseSafeLength = integer(call, 3, sparseSafeLength, 0, Integer.MAX_VALUE);
        return Values.of(shown(convertsSparseArrays), (double) sparseRatio, (double) sparseSafeLength);
    }

    Object encodeMaxDepth(Call call) {
        checkCount(call, 1);
        encodeDepthMax = integer(call, 1, encodeDepthMax, 1, Integer.MAX_VALUE);
        return (double) encodeDepthMax;
    }

    Object decodeMaxDepth(Call call) {
        checkCount(call, 1);
        decodeDepthMax = integer(call, 1, decodeDepthMax, 1, Integer.MAX_VALUE);
        return (double) decodeDepthMax;
    }

    Object encodeNumberPrecision(Call call) {
        checkCount(call, 1);
        digits = integer(call, 1, digits, 1, NumberFormat.LUA_DIGITS);
        return (double) digits;
    }

    /**
     * {@code cjson.encode_keep_buffer}. The value is stored and returned, but has no effect, since no buffer is kept
     * between calls.
     */
    Object encodeKeepBuffer(Call call) {
        checkCount(call, 1);
        keepsBuffer = choice(call, keepsBuffer, ON);
        return shown(keepsBuffer);
    }

    Object encodeInvalidNumbers(Call call) {
        checkCount(call, 1);
        encodesInvalidNumbers = choice(call, encodesInvalidNumbers, AS_NULL);
        return shown(encodesInvalidNumbers);
    }

    Object decodeInvalidNumbers(Call call) {
        checkCount(call, 1);
        decodesInvalidNumbers = choice(call, decodesInvalidNumbers, ON);
        return shown(decodesInvalidNumbers);
    }

    private static void checkCount(Call call, int countMax) {
        if (call.count() > countMax) {
            throw call.badArgument(countMax + 1, "found too many arguments");
        }
    }

    private static int integer(Call call, int argument, int current, int least, int most) {
        int value = call.integer(argument, current);
        if (value < least || value > most) {
            throw call.badArgument(1, "expected integer between " + least + " and " + most);
        }
        return value;
    }

    private static int choice(Call call, int current, int most) {
        if (call.get(1) == NIL) {
            return current;
        } else if (call.get(1) instanceof Boolean isOn) {
            return isOn ? ON : OFF;
        }
        int index = SWITCH_WORDS.indexOf(call.string(1));
        if (index < 0 || index > most) {
            throw call.badArgument(1, "invalid option '" + Values.excerpt(call.string(1)) + "'");
        }
        return index;
    }

    private static Object shown(int choice) {
        return choice == AS_NULL ? SWITCH_WORDS.get(choice) : Boolean.valueOf(choice == ON);
    }
}
