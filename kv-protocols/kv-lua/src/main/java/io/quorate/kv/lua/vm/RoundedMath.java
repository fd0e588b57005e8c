package io.quorate.kv.lua.vm;

import java.util.ArrayList;
import java.util.List;

/**
 * Powers and logarithms, rounded to the nearest double, as glibc nearly always does. {@link StrictMath} can be off by
 * one unit in the last place, so that {@code 10^-5} is not {@code 0.00001}. These methods compute with about 100 bits,
 * using only operations that give the same bits on every machine.
 */
public final class RoundedMath {

    /** Outside of this magnitude, the low half of a {@link Wide} could underflow or overflow. */
    private static final double MAGNITUDE_MAX = 0x1p900;

    private static final int WHOLE_EXPONENT_MAX = 1_024;
    private static final int SERIES_TERMS = 22;
    private static final Wide ONE = new Wide(1, 0);
    private static final List<Wide> SERIES = inverseFactorials();
    private static final Wide LOG_OF_TWO = new Wide(0x1.62e42fefa39efp-1, 0x1.abc9e3b39803fp-56);

    /** The exact sum of two doubles, of which {@code high} is that sum rounded. */
    private record Wide(double high, double low) {

        static Wide sum(double a, double b) {
            double rounded = a + b;
            double partOfB = rounded - a;
            return new Wide(rounded, (a - (rounded - partOfB)) + (b - partOfB));
        }

        Wide plus(Wide other) {
            Wide highs = sum(high, other.high);
            return sum(highs.high, highs.low + (low + other.low));
        }

        Wide times(Wide other) {
            double rounded = high * other.high;
            double upper = upperHalf(high);
            double lower = high - upper;
            double otherUpper = upperHalf(other.high);
            double otherLower = other.high - otherUpper;
            double error = upper * otherUpper - rounded + upper * otherLower + lower * otherUpper + lower * otherLower;
            return sum(rounded, error + (high * other.low + low * other.high));
        }

        /** The first 26 bits, so that products of halves are exact. {@link Math#fma} is slow on some processors. */
        private static double upperHalf(double number) {
            double scaled = number * (0x1p27 + 1);
            return scaled - (scaled - number);
        }

        Wide times(double factor) {
            return times(new Wide(factor, 0));
        }

        Wide over(Wide divisor) {
            double quotient = high / divisor.high;
            return sum(quotient, plus(divisor.times(-quotient)).high / divisor.high);
        }
    }

    private RoundedMath() {}

    private static List<Wide> inverseFactorials() {
        List<Wide> inverses = new ArrayList<>(List.of(ONE));
        for (int term = 1; term <= SERIES_TERMS; term++) {
            inverses.add(inverses.get(term - 1).over(new Wide(term, 0)));
        }
        return List.copyOf(inverses);
    }

    public static double pow(double base, double exponent) {
        double estimate = Operators.power(base, exponent);
        if (!isModerate(estimate) || !isModerate(base) || !isModerate(exponent)) {
            return estimate;
        }
        Wide magnitude = exponent == Math.rint(exponent) && Math.abs(exponent) <= WHOLE_EXPONENT_MAX
                ? wholePower(Math.abs(base), (int) exponent)
                : wideExp(wideLog(Math.abs(base)).times(exponent));
        return Math.copySign(magnitude.high, estimate);
    }

    public static double exp(double exponent) {
        double estimate = StrictMath.exp(exponent);
        return isModerate(estimate) ? wideExp(new Wide(exponent, 0)).high : estimate;
    }

    public static double log(double number) {
        return number > 0 && isModerate(number) ? wideLog(number).high : StrictMath.log(number);
    }

    private static boolean isModerate(double number) {
        return Math.abs(number) < MAGNITUDE_MAX && Math.abs(number) > 1 / MAGNITUDE_MAX;
    }

    /** Multiplies, which is exact for the powers that lie halfway between two doubles. */
    private static Wide wholePower(double base, int exponent) {
        Wide power = ONE;
        for (int bit = Integer.highestOneBit(Math.abs(exponent)); bit > 0; bit >>= 1) {
            power = power.times(power).times((Math.abs(exponent) & bit) == 0 ? 1 : base);
        }
        return exponent < 0 ? ONE.over(power) : power;
    }

    private static Wide wideExp(Wide exponent) {
        int twos = (int) Math.rint(exponent.high / LOG_OF_TWO.high);
        Wide rest = exponent.plus(LOG_OF_TWO.times(-twos));
        Wide series = SERIES.get(SERIES_TERMS);
        for (int term = SERIES_TERMS - 1; term >= 0; term--) {
            series = SERIES.get(term).plus(series.times(rest));
        }
        return series.times(Math.scalb(1.0, twos));
    }

    /** Improves an estimate by one step of Newton's method, which doubles its correct bits. */
    private static Wide wideLog(double number) {
        double estimate = StrictMath.log(number);
        Wide ratio = wideExp(new Wide(-estimate, 0)).times(number);
        return new Wide(estimate, 0).plus(Wide.sum(ratio.high - 1, ratio.low));
    }
}
