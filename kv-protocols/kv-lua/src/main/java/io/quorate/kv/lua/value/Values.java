package io.quorate.kv.lua.value;

import static io.quorate.kv.lua.value.Nil.NIL;

import org.jspecify.annotations.Nullable;

/** The types of values, and the conversions that Lua makes between them. */
public final class Values {

    /** The results of a function that returns nothing. */
    public static final Object[] NONE = {};

    private static final int EXCERPT_LENGTH_MAX = 1024;

    private Values() {}

    /** The results of a function that returns several values. */
    public static Object[] of(Object... values) {
        return values;
    }

    public static Object first(Object[] values) {
        return values.length == 0 ? NIL : values[0];
    }

    public static boolean isTrue(Object value) {
        return value instanceof Boolean truth ? truth : value != NIL;
    }

    public static String typeName(Object value) {
        if (value instanceof LuaObject object) {
            return object.typeName();
        } else if (value instanceof String) {
            return "string";
        } else if (value instanceof Double) {
            return "number";
        }
        return value instanceof Boolean ? "boolean" : "nil";
    }

    /** Equality without metamethods. */
    public static boolean areEqual(Object left, Object right, ScriptBudget budget) {
        if (left instanceof Double a) {
            return right instanceof Double b && a.doubleValue() == b.doubleValue();
        } else if (left instanceof String text) {
            budget.stepOver(text.length());
        }
        return left.equals(right);
    }

    /** Converts a number or a numeric string to a number. Returns null for any other value. */
    public static @Nullable Double asNumber(Object value, ScriptBudget budget) {
        if (value instanceof Double number) {
            return number;
        }
        return value instanceof String text ? NumberParser.parse(text, budget) : null;
    }

    /** Converts a string or a number to a string. Returns null for any other value. */
    public static @Nullable String asString(Object value, ScriptBudget budget) {
        if (value instanceof String text) {
            return text;
        }
        return value instanceof Double number
                ? budget.paid(NumberFormat.general(number, NumberFormat.LUA_DIGITS, budget))
                : null;
    }

    /** What {@code tostring} returns for a value without a metamethod. */
    public static String describe(Object value, ScriptBudget budget) {
        String text = asString(value, budget);
        return text != null ? text : budget.paid(value == NIL ? "nil" : value.toString());
    }

    /** Truncates as C does on x86-64, where a number out of range becomes the smallest long. */
    public static long toLong(double number) {
        return Math.abs(number) < 0x1p63 ? (long) number : Long.MIN_VALUE;
    }

    /** Truncates to the bits of an unsigned long. A negative number wraps around. */
    public static long toUnsignedLong(double number) {
        return number >= 0x1p63 ? toLong(number - 0x1p63) ^ Long.MIN_VALUE : toLong(number);
    }

    public static double fromUnsignedLong(long bits) {
        return bits >= 0 ? (double) bits : 2.0 * (double) ((bits >>> 1) | (bits & 1));
    }

    /** The start of a text, for quoting in an error message. */
    public static String excerpt(String text) {
        return beforeZero(text.substring(0, Math.min(text.length(), EXCERPT_LENGTH_MAX)));
    }

    /** The text before the first zero byte, which is all that a C function would see. */
    public static String beforeZero(String text) {
        int zero = text.indexOf(0);
        return zero < 0 ? text : text.substring(0, zero);
    }
}
