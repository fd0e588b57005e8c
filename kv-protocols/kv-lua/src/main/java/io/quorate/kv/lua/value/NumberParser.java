package io.quorate.kv.lua.value;

import org.jspecify.annotations.Nullable;

/** Reads the numbers that C's {@code strtod} reads: decimal, hexadecimal, infinity and NaN. */
public final class NumberParser {

    /** A whole number with this many digits is exact as a double. */
    private static final int EXACT_DIGITS_MAX = 15;

    /** For a number with more characters than this, the temporary copies of its text are charged as memory. */
    private static final int SHORT_LENGTH_MAX = 1024;

    private static final int EXPONENT_MAX = 1 << 29;
    private static final int ROUNDING_STEPS = 128;

    private final String text;
    private final ScriptBudget budget;
    private int at;

    public NumberParser(String text, int from, ScriptBudget budget) {
        this.text = text;
        this.at = from;
        this.budget = budget;
    }

    /** Parses a text that is a number with optional white space around it. Returns null for any other text. */
    public static @Nullable Double parse(String text, ScriptBudget budget) {
        NumberParser parser = new NumberParser(text, 0, budget);
        parser.skipSpace();
        Double number = parser.read();
        parser.skipSpace();
        return parser.peek(0) == 0 ? number : null;
    }

    public static boolean isSpace(int c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }

    /** The value of an ASCII digit or letter in a base, or -1. */
    public static int digit(int c, int base) {
        int lower = c | 0x20;
        int value = c >= '0' && c <= '9' ? c - '0' : lower >= 'a' && lower <= 'z' ? lower - 'a' + 10 : -1;
        return value < base ? value : -1;
    }

    /** The position after the number that was read. */
    public int end() {
        return at;
    }

    /** Reads the longest number that begins here, or returns null. */
    public @Nullable Double read() {
        boolean isNegative = peek(0) == '-';
        if (isNegative || peek(0) == '+') {
            at++;
        }
        double magnitude;
        if (peek(0) == '0' && (peek(1) | 0x20) == 'x' && hasDigitAt(2, 16)) {
            magnitude = hexadecimal();
        } else if (hasDigitAt(0, 10)) {
            magnitude = decimal();
        } else if (skip("infinity") || skip("inf")) {
            magnitude = Double.POSITIVE_INFINITY;
        } else if (skip("nan")) {
            magnitude = Double.NaN;
        } else {
            return null;
        }
        return isNegative ? -magnitude : magnitude;
    }

    private double decimal() {
        int start = at;
        skipDigits();
        int wholeEnd = at;
        if (peek(0) == '.') {
            at++;
            skipDigits();
        }
        exponent('e');
        if (at == wholeEnd && at - start <= EXACT_DIGITS_MAX) {
            return (double) Long.parseLong(text, start, at, 10);
        }
        budget.step(ROUNDING_STEPS + 16L * (at - start));
        if (at - start > SHORT_LENGTH_MAX) {
            budget.allocate(4L * (at - start));
        }
        // Java specifies the result: the double nearest to the exact decimal value.
        return Double.parseDouble(text.substring(start, at));
    }

    private double hexadecimal() {
        at += 2;
        long bits = 0;
        long scale = 0;
        boolean isFraction = false;
        for (; digit(peek(0), 16) >= 0 || (peek(0) == '.' && !isFraction); at++) {
            budget.step(1);
            int digit = digit(peek(0), 16);
            if (digit < 0) {
                isFraction = true;
            } else if (bits < 1L << 58) {
                bits = bits * 16 + digit;
                scale -= isFraction ? 4 : 0;
            } else {
                // Sticky bit: record that a nonzero digit was dropped, so that a value just above a
                // tie is rounded up.
                bits |= digit == 0 ? 0 : 1;
                scale += isFraction ? 0 : 4;
            }
        }
        return Math.scalb((double) bits, (int) (scale + exponent('p')));
    }

    private long exponent(char letter) {
        int signs = peek(1) == '-' || peek(1) == '+' ? 1 : 0;
        if ((peek(0) | 0x20) != letter || digit(peek(1 + signs), 10) < 0) {
            return 0;
        }
        boolean isNegative = peek(1) == '-';
        long value = 0;
        for (at += 1 + signs; digit(peek(0), 10) >= 0; at++) {
            budget.step(1);
            value = Math.min(EXPONENT_MAX, value * 10 + digit(peek(0), 10));
        }
        return isNegative ? -value : value;
    }

    private boolean hasDigitAt(int ahead, int base) {
        return digit(peek(peek(ahead) == '.' ? ahead + 1 : ahead), base) >= 0;
    }

    private boolean skip(String word) {
        for (int i = 0; i < word.length(); i++) {
            if ((peek(i) | 0x20) != word.charAt(i)) {
                return false;
            }
        }
        at += word.length();
        return true;
    }

    private void skipDigits() {
        for (; digit(peek(0), 10) >= 0; at++) {
            budget.step(1);
        }
    }

    private void skipSpace() {
        for (; isSpace(peek(0)); at++) {
            budget.step(1);
        }
    }

    private int peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : 0;
    }
}
