package io.quorate.bench.load;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The throughput, cost and latencies of a load during one period of time.
 *
 * @param costsPerOp NaN for those that are unknown
 */
public record Measurement(double opsPerSecond, double cpuMicrosPerOp, Map<Cost, Double> costsPerOp, Outcomes outcomes) {

    private static final int LEAD_IN_DIVISOR = 4;
    private static final Duration LEAD_IN_MAX = Duration.ofSeconds(1);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final Duration FIRST_OUTCOME_TIMEOUT = Duration.ofSeconds(30);

    /** Decides whether a measurement stops early. */
    @FunctionalInterface
    public interface StopRule {

        StopRule NEVER = (outcomes, elapsedNanos) -> false;

        /**
         * Whether to stop now. {@code elapsedNanos} counts from the end of the unmeasured {@link Measurement#leadIn}
         * period, and is negative during that period.
         */
        boolean isMet(Outcomes outcomes, long elapsedNanos);
    }

    /** How long a load runs unmeasured before a measurement of this length. */
    public static Duration leadIn(Duration length) {
        return Collections.min(List.of(length.dividedBy(LEAD_IN_DIVISOR), LEAD_IN_MAX));
    }

    /**
     * Measures a load that has just been started, and stops it.
     *
     * @param length how long to measure; extended until at least one operation has succeeded
     * @throws IllegalStateException if no operation succeeds for a long time
     */
    public static Measurement take(Load load, Duration length, StopRule rule) throws InterruptedException {
        return take(load, leadIn(length), length, rule);
    }

    /** Like {@link #take(Load, Duration, StopRule)}, but without an unmeasured beginning. */
    public static Measurement takeCold(Load load, Duration length) throws InterruptedException {
        return take(load, Duration.ZERO, length, StopRule.NEVER);
    }

    private static Measurement take(Load load, Duration leadIn, Duration length, StopRule rule)
            throws InterruptedException {
        try (load) {
            Target target = load.target();
            Outcomes outcomes = load.outcomes();
            sleep(System.nanoTime() + leadIn.toNanos(), 0, outcomes, rule);
            Progress first =
                    leadIn.isZero() ? Progress.now(load) : Progress.atNextOutcome(load, () -> rule.isMet(outcomes, -1));
            outcomes.startRecording();
            long cpuBefore = target.cpuNanos();
            Work before = target.work();
            BooleanSupplier isOver = () -> rule.isMet(outcomes, System.nanoTime() - first.nanos());
            sleep(first.nanos(), length.toNanos(), outcomes, rule);
            Poll.until(
                    Collections.min(List.of(FIRST_OUTCOME_TIMEOUT, target.timeout())),
                    () -> hasSucceeded(load, first.done()) || isOver.getAsBoolean(),
                    () -> "no operation succeeded; " + outcomes.failureReasons() + "; " + target.describe());
            Progress last = first.afterWholeBursts(load, isOver);
            double done = (double) Math.max(1, last.done() - first.done());
            double cpuMicros = (target.cpuNanos() - cpuBefore) / 1e3;
            Work after = target.work();
            // Keep recording latencies while the load drains: the operations still in flight may be
            // the slowest.
            load.stop();
            return new Measurement(
                    last.perSecondSince(first), cpuMicros / done, after.perOpSince(before, done), outcomes);
        }
    }

    /** Sleeps until {@code nanos} after {@code begin}, or until the rule is met. */
    private static void sleep(long begin, long nanos, Outcomes outcomes, StopRule rule) throws InterruptedException {
        long elapsed = System.nanoTime() - begin;
        while (elapsed < nanos && !rule.isMet(outcomes, elapsed)) {
            TimeUnit.NANOSECONDS.sleep(Math.min(POLL_NANOS, nanos - elapsed));
            elapsed = System.nanoTime() - begin;
        }
    }

    private static boolean hasSucceeded(Load load, long doneBefore) {
        load.check();
        return load.outcomes().done() > doneBefore
                && load.outcomes().latencies().getTotalCount() > 0;
    }

    /** A cost of one operation, for the fields of reports in which 0 stands for unknown. */
    public double costOrZero(Cost cost) {
        double figure = cost.in(costsPerOp);
        return Double.isNaN(figure) ? 0 : figure;
    }

    /** The latency at a percentile, in microseconds. */
    public double micros(double percentile) {
        return outcomes.latencies().getValueAtPercentile(percentile) / 1e3;
    }
}
