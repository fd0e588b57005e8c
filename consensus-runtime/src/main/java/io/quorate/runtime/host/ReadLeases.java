package io.quorate.runtime.host;

import java.util.function.BooleanSupplier;

/**
 * Measures the leader's read leases with a monotonic clock. The loop lane starts and revokes
 * leases; any thread may check whether one is still valid.
 */
final class ReadLeases {

    private static final int TICKS_KEPT = 1_024;

    private final Lanes clock;
    private final long[] tickNanos = new long[TICKS_KEPT];
    private long ticks;
    private volatile Object era = new Object();

    ReadLeases(Lanes clock) {
        this.clock = clock;
    }

    /** Records the current time. Call it before the core starts, and before each tick. */
    void ticked() {
        tickNanos[(int) (ticks % TICKS_KEPT)] = clock.nanoTime();
        ticks++;
    }

    /**
     * Returns a check, which may be called repeatedly, of whether a lease is still valid.
     *
     * @param tick the tick at which the lease started; 0 is the start of the core
     */
    BooleanSupplier since(long tick, long nanos) {
        if (tick < 0 || tick >= ticks || ticks - tick > TICKS_KEPT) {
            return () -> false;
        }
        long began = tickNanos[(int) (tick % TICKS_KEPT)];
        Object mine = era;
        return () -> era == mine && clock.nanoTime() - began < nanos;
    }

    /** Revokes all existing leases. */
    void end() {
        era = new Object();
    }
}
