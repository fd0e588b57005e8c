package io.quorate.runtime.host.request;

import io.quorate.runtime.platform.Lanes;
import java.util.function.BooleanSupplier;

/**
 * Measures the leader's read leases with a monotonic clock. The loop lane starts and revokes leases; any thread may
 * check whether one is still valid.
 */
final class ReadLeases {

    private static final int TICKS_KEPT = 1_024;

    private final Lanes clock;
    private final long[] tickNanos;
    private long ticks;
    private volatile Object era = new Object();

    /**
     * @param isUsed whether reads use leases. If not, the times of past ticks are not stored, and only a lease from the
     *     current tick counts as valid
     */
    ReadLeases(Lanes clock, boolean isUsed) {
        this.clock = clock;
        this.tickNanos = new long[isUsed ? TICKS_KEPT : 1];
    }

    /**
     * Records the time of a tick, from which leases that start at that tick are measured. Call it before the protocol
     * core starts, and before each tick.
     */
    void ticked() {
        tickNanos[(int) (ticks % tickNanos.length)] = clock.nanoTime();
        ticks++;
    }

    /**
     * Returns a check, which may be called repeatedly, of whether a lease is still valid.
     *
     * @param tick the tick at which the lease started; 0 is the start of the core
     */
    @SuppressWarnings("ReferenceEquality")
    BooleanSupplier since(long tick, long nanos) {
        if (tick < 0 || tick >= ticks || ticks - tick > tickNanos.length) {
            return () -> false;
        }
        long began = tickNanos[(int) (tick % tickNanos.length)];
        Object mine = era;
        return () -> era == mine && clock.nanoTime() - began < nanos;
    }

    /** Revokes all existing leases. */
    void end() {
        era = new Object();
    }
}
