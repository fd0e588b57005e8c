package io.quorate.kv.lua.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Formats numbers as C's {@code printf} does. It rounds the exact decimal value, since the digits of
 * {@code Double.toString} differ between versions of Java.
 */
public final class NumberFormat {

    /** The significant digits with which Lua turns a number into a string. */
    public static final int LUA_DIGITS = 14;

    private static final int EXPANSION_STEPS = 256;

    private NumberFormat() {}

    /** Formats as {@code %.<digits>g}. */
    public static String general(double number, int digits, ScriptBudget budget) {
        long whole = (long) number;
        if ((double) whole == number && whole != 0 && Math.abs(number) < 0x1p62) {
            String text = Long.toString(whole);
            if (text.length() <= digits) {
                budget.step(text.length());
                return text;
            }
        }
        return Double.doubleToLongBits(number) == 0 ? "0" : format(number, 'g', digits, false, budget);
    }

    /**
     * Formats with the conversion {@code e}, {@code f} or {@code g}. Java does not define the sign of a NaN, so every
     * NaN is printed as {@code -nan}, like {@code 0/0} on x86-64.
     *
     * @param isAlternate whether the flag {@code #} is set
     */
    public static String format(
            double number, char conversion, int precision, boolean isAlternate, ScriptBudget budget) {
        if (Double.isNaN(number)) {
            return "-nan";
        }
        String sign = Double.doubleToLongBits(number) < 0 ? "-" : "";
        if (Double.isInfinite(number)) {
            return sign + "inf";
        }
        int exponent = number == 0 ? 0 : Math.abs(Math.getExponent(number));
        budget.step(EXPANSION_STEPS + 8L * (exponent + precision));
        BigDecimal exact = new BigDecimal(Math.abs(number));
        return sign
                + switch (conversion) {
                    case 'e' -> scientific(exact, precision, isAlternate);
                    case 'f' -> fixed(exact, precision, isAlternate);
                    default -> shorter(exact, Math.max(precision, 1), isAlternate);
                };
    }

    private static String fixed(BigDecimal exact, int decimals, boolean keepsPoint) {
        String text = exact.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
        return decimals == 0 && keepsPoint ? text + "." : text;
    }

    private static String scientific(BigDecimal exact, int decimals, boolean keepsPoint) {
        BigDecimal rounded = round(exact, decimals + 1);
        int exponent = exponent(rounded);
        return fixed(rounded.scaleByPowerOfTen(-exponent), decimals, keepsPoint) + suffix(exponent);
    }

    private static String shorter(BigDecimal exact, int digits, boolean keepsZeros) {
        BigDecimal rounded = round(exact, digits);
        int exponent = exponent(rounded);
        boolean isFixed = exponent >= -4 && exponent < digits;
        String text = isFixed
                ? fixed(rounded, digits - 1 - exponent, true)
                : fixed(rounded.scaleByPowerOfTen(-exponent), digits - 1, true);
        return (keepsZeros ? text : withoutTrailingZeros(text)) + (isFixed ? "" : suffix(exponent));
    }

    private static String withoutTrailingZeros(String textWithPoint) {
        int end = textWithPoint.length();
        while (textWithPoint.charAt(end - 1) == '0') {
            end--;
        }
        return textWithPoint.substring(0, textWithPoint.charAt(end - 1) == '.' ? end - 1 : end);
    }

    private static BigDecimal round(BigDecimal exact, int digits) {
        return exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
    }

    private static int exponent(BigDecimal number) {
        return number.signum() == 0 ? 0 : number.precision() - number.scale() - 1;
    }

    private static String suffix(int exponent) {
        return (exponent < 0 ? "e-" : "e+") + (Math.abs(exponent) < 10 ? "0" : "") + Math.abs(exponent);
    }
}
