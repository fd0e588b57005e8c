package io.quorate.bench.stats;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The ratio of two series of paired measurements, with its confidence interval.
 *
 * <p>The two measurements of a pair were taken in the same round, shortly after each other, so a temporary slowdown of
 * the machine affects both. The interval is Student's t interval of the mean of the pairs' log ratios.
 *
 * @param estimate the geometric mean of the pairs' ratios
 * @param low the lower end of the interval; 0 if there was only one round
 * @param high the upper end; infinite if there was only one round
 * @param confidence the confidence level of the interval
 * @param rounds the number of pairs
 */
public record Ratio(double estimate, double low, double high, double confidence, int rounds) {

    /** A difference of two per cent or less is not reported, however certain it is. */
    public static final double NEGLIGIBLE = 1.02;

    /** A larger ratio is printed as "more than" this number. */
    private static final double PRINTED_MAX = 1_000;

    /**
     * Compares measurements of the same rounds.
     *
     * @param left positive values, one for each round
     * @param right as many values, of the same rounds
     * @param confidence more than 0 and less than 1
     * @throws IllegalArgumentException if there is nothing to compare, or a value is not positive
     */
    public static Ratio of(double[] left, double[] right, double confidence) {
        if (left.length != right.length || left.length == 0) {
            throw new IllegalArgumentException(left.length + " and " + right.length + " values make no pairs");
        }
        int rounds = left.length;
        double[] logs = new double[rounds];
        double mean = 0;
        for (int i = 0; i < rounds; i++) {
            logs[i] = Math.log(positive(left[i])) - Math.log(positive(right[i]));
            mean += logs[i] / rounds;
        }
        if (rounds == 1) {
            return new Ratio(Math.exp(mean), 0, Double.POSITIVE_INFINITY, confidence, 1);
        }
        double squares = 0;
        for (double log : logs) {
            squares += (log - mean) * (log - mean);
        }
        double deviation = Math.sqrt(squares / (rounds - 1) / rounds);
        double half = StudentT.criticalValue(confidence, rounds - 1) * deviation;
        return new Ratio(Math.exp(mean), Math.exp(mean - half), Math.exp(mean + half), confidence, rounds);
    }

    /** Compares one figure of two lists of samples, which are paired by position. */
    public static <S> Ratio of(List<S> left, List<S> right, ToDoubleFunction<S> figure, double confidence) {
        return of(
                left.stream().mapToDouble(figure).toArray(),
                right.stream().mapToDouble(figure).toArray(),
                confidence);
    }

    private static double positive(double value) {
        if (!(value > 0) || Double.isInfinite(value)) {
            throw new IllegalArgumentException("a measurement of " + value + " is not positive");
        }
        return value;
    }

    /** Whether the whole interval is above or below 1 by more than a negligible amount. */
    public boolean isDifferent() {
        return low > NEGLIGIBLE || high < 1 / NEGLIGIBLE;
    }

    /** The result of the comparison in one sentence. */
    public String verdict(String left, String right) {
        if (rounds == 1) {
            return "one round is too few to compare " + left + " and " + right;
        }
        if (!isDifferent()) {
            return "no difference seen between " + left + " and " + right + " (" + interval() + ")";
        }
        return left + " is " + interval() + " × " + right;
    }

    /** The interval, {@code 1.07–1.12}. */
    public String interval() {
        return rounds == 1 ? "?" : number(low) + "–" + number(high);
    }

    /** The estimate and its interval, {@code 1.09 (1.07–1.12)}. */
    @Override
    public String toString() {
        return number(estimate) + " (" + interval() + ")";
    }

    private static String number(double value) {
        if (value > PRINTED_MAX) {
            return "more than " + (int) PRINTED_MAX;
        }
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.1f", value);
    }
}
