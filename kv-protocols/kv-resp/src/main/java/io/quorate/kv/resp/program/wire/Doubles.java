package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between doubles and the text forms of C's {@code strtod} and {@code printf}. The results are the same in
 * every version of Java, which those of {@link Double#toString} are not.
 */
public final class Doubles {

    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");
    private static final Pattern HEXADECIMAL =
            Pattern.compile("[+-]?0[xX](\\p{XDigit}++\\.?\\p{XDigit}*+|\\.\\p{XDigit}++)([pP][+-]?\\d++)?");
    private static final Pattern INFINITY = Pattern.compile("(?i)[+-]?inf(inity)?");
    private static final Pattern LEADING_SPACE = Pattern.compile("^\\s++(?=.)");

    private static final int WHOLE_DIGITS_MAX = 18;
    private static final int DIGITS = 17;
    private static final MathContext ROUNDING = new MathContext(DIGITS, RoundingMode.HALF_EVEN);
    private static final int PLAIN_EXPONENT_MIN = -4;

    private Doubles() {}

    /** Formats as {@code %.17g}, with {@code inf}, {@code -inf} and {@code nan}. */
    public static String format(double value) {
        if (Double.isNaN(value)) {
            return "nan";
        }
        String sign = Double.doubleToLongBits(value) < 0 ? "-" : "";
        double magnitude = Math.abs(value);
        if (Double.isInfinite(magnitude)) {
            return sign + "inf";
        }
        if (magnitude < 1e17 && magnitude == Math.rint(magnitude)) {
            return sign + (long) magnitude;
        }
        BigDecimal rounded = new BigDecimal(magnitude).round(ROUNDING).stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        if (exponent >= PLAIN_EXPONENT_MIN && exponent < DIGITS) {
            return sign + rounded.toPlainString();
        }
        return sign
                + rounded.scaleByPowerOfTen(-exponent).toPlainString()
                + (exponent < 0 ? "e-" : "e+")
                + (Math.abs(exponent) < 10 ? "0" : "")
                + Math.abs(exponent);
    }

    /**
     * Parses a decimal or hexadecimal number, or an infinity. Empty for anything else, and for a number that is too
     * large or too small for a double.
     */
    public static OptionalDouble parse(Bytes bytes) {
        return parse(Text.of(bytes), false);
    }

    /**
     * Parses the bound of a range, or a weight of SORT. Beyond what {@link #parse} accepts, the text may begin with
     * spaces and ends at a zero byte, an empty text is 0, and a number that is out of range becomes an infinity or 0.
     */
    public static OptionalDouble parseLeniently(Bytes bytes) {
        String text = Text.of(bytes);
        if (isWhole(text)) {
            return parse(text, true);
        }
        int end = text.indexOf('\0');
        String number =
                LEADING_SPACE.matcher(end < 0 ? text : text.substring(0, end)).replaceFirst("");
        return number.isEmpty() ? OptionalDouble.of(0) : parse(number, true);
    }

    private static OptionalDouble parse(String text, boolean mayBeOutOfRange) {
        if (isWhole(text)) {
            return OptionalDouble.of((double) Long.parseLong(text));
        }
        Matcher number = DECIMAL.matcher(text);
        double value;
        if (number.matches()) {
            value = Double.parseDouble(text);
        } else if (number.usePattern(HEXADECIMAL).matches()) {
            value = Double.parseDouble(number.group(2) == null ? text + "p0" : text);
        } else if (INFINITY.matcher(text).matches()) {
            return OptionalDouble.of(text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
        } else {
            return OptionalDouble.empty();
        }
        boolean isOutOfRange = Double.isInfinite(value)
                || (value == 0 && number.group(1).chars().anyMatch(c -> c > '0'));
        return isOutOfRange && !mayBeOutOfRange ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /** Whether a text is only digits, and so few that a long holds its number. */
    private static boolean isWhole(String text) {
        boolean isWhole = !text.isEmpty() && text.length() <= WHOLE_DIGITS_MAX;
        for (int i = 0; isWhole && i < text.length(); i++) {
            isWhole = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return isWhole;
    }
}
