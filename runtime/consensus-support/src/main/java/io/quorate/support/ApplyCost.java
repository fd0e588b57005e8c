package io.quorate.support;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long the state machine takes for a command, and derives how many keep it busy. The apply thread records
 * batches, and any may read it. Internal.
 *
 * @hidden
 */
public final class ApplyCost {

    /** The most work in one batch, whose results come together. */
    private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The turns of groups that wait for the same threads shrink to this. */
    private static final long BATCH_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(10);

    /** A batch that takes much longer than this replaces the earlier measurements. */
    private static final double MEMORY_NANOS = 20e6;

    /** A pause, or the first use of a class, slows down fewer batches in a row. */
    private static final int PACES = 8;

    private double recentNanos;
    private double recentCommands;

    /**
     * The most that a batch may cost whatever its size, as for a sync. Without it, each smaller batch would raise the
     * cost of a command, and shrink the next.
     */
    private long fixedNanos;

    /** The commands per nanosecond of the last batches, as a ring. A batch that has not run yet may be of any speed. */
    private final double[] paces = new double[PACES];

    private int nextPace;

    private volatile double bestPace = Double.POSITIVE_INFINITY;
    private volatile long roundTripNanos;
    private volatile int window = Integer.MAX_VALUE;
    private volatile int batchMax = Integer.MAX_VALUE;

    /**
     * An engine that measures the cost. Internal.
     *
     * @hidden
     */
    public interface Source {
        /**
         * Internal. Empty while nothing is applied.
         *
         * @hidden
         */
        Optional<ApplyCost> applyCost();
    }

    /** Empty for an engine that does not measure it. */
    public static Optional<ApplyCost> of(Object engine) {
        return engine instanceof Source source ? source.applyCost() : Optional.empty();
    }

    public void onRoundTrip(long nanos) {
        roundTripNanos = nanos;
    }

    /** Records a batch that has waited for a thread, and has then run for {@code nanos}. */
    public void onBatch(int commands, long waitedNanos, long nanos) {
        if (commands == 0) {
            return;
        }
        double kept = Math.min(0.5, StrictMath.exp(-nanos / MEMORY_NANOS));
        recentNanos = kept * recentNanos + nanos;
        recentCommands = kept * recentCommands + commands;
        recordPace(commands / (nanos + 1.0));
        fixedNanos = commands == 1 ? nanos : Math.min(fixedNanos, nanos);
        long batchNanos = Math.max(BATCH_NANOS_MIN, BATCH_NANOS - waitedNanos) + fixedNanos;
        batchMax = commandsWithin(batchNanos);
        // One batch runs and one waits, while a follower's further commands take two round trips.
        window = Math.max(2, commandsWithin(2 * (batchNanos + roundTripNanos)));
    }

    private void recordPace(double pace) {
        paces[nextPace] = pace;
        nextPace = (nextPace + 1) % PACES;
        double best = 0;
        for (double each : paces) {
            best = Math.max(best, each == 0 ? Double.POSITIVE_INFINITY : each);
        }
        bestPace = best;
    }

    private int commandsWithin(long nanos) {
        return (int) Math.ceil(nanos * recentCommands / (recentNanos + 1));
    }

    /** The commands that one replica must have in flight to keep the state machine busy. */
    public int window() {
        return window;
    }

    /** Whether the state machine alone would take longer than this for so many commands, at its best recent pace. */
    public boolean exceeds(int commands, long nanos) {
        return commands > bestPace * nanos;
    }

    /** The most commands for one batch. */
    public int batchMax() {
        return batchMax;
    }

    /** The longest round trip to a voter. */
    public long roundTripNanos() {
        return roundTripNanos;
    }
}
