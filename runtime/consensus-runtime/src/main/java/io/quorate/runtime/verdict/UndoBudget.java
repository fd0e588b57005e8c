package io.quorate.runtime.verdict;

import java.util.concurrent.TimeUnit;

/**
 * Tells a flood of failing commands from a few. Each failure adds its cost to a debt, of which half of all time is paid
 * back. Used on one lane.
 */
final class UndoBudget {

    /** The cost of agreeing on a verdict, during which nothing is applied either. */
    private static final long VERDICT_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private static final long DEBT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** So many failures are no flood, however large the state is. */
    private static final int FREE_FAILURES = 3;

    private long debtNanos;
    private long paidUntilNanos;
    private int failures;
    private long lastCostNanos = VERDICT_NANOS;

    /** Counts a failure, and returns whether those before it have used up the budget. */
    boolean spend(long undoNanos, long nowNanos) {
        debtNanos = failures == 0 ? 0 : Math.max(0, debtNanos - (nowNanos - paidUntilNanos) / 2);
        failures = debtNanos == 0 ? 0 : failures;
        boolean isFlood = failures >= FREE_FAILURES && debtNanos > DEBT_NANOS_MAX;

        lastCostNanos = undoNanos + VERDICT_NANOS;
        debtNanos += lastCostNanos;
        paidUntilNanos = nowNanos;
        failures++;
        return isFlood;
    }

    /** How long to take no commands after a failure of a flood, so that undoing takes half the time. */
    long pauseNanos() {
        return lastCostNanos;
    }
}
