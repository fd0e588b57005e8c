package io.quorate.runtime.core;

import java.time.Duration;

/**
 * The promise that a voter makes when it accepts a leader's message: not to support another leader for the minimum
 * election timeout. Leaders with a {@link LeaderLease} rely on it.
 *
 * <p>The promise binds the voter in every role. It is not stored, so a voter that restarts assumes that it has just
 * made one. Only the leader can release voters from the promise, by transferring leadership.
 */
public final class LeasePromise {

    private final int electionTicks;
    private final int leasePercent;
    private final long millis;
    private long untilTick;

    /**
     * @param tick the time between two ticks
     * @param electionTicks the minimum election timeout
     * @param leasePercent the share of the promised time that a leader relies on, see {@link LeaseSettings#percent}; 0
     *     if leases are off, in which case nothing is promised
     */
    public LeasePromise(Duration tick, int electionTicks, int leasePercent) {
        this.electionTicks = electionTicks;
        this.leasePercent = leasePercent;
        // The first tick may come immediately after the promise is made, so only electionTicks - 1
        // full tick intervals are certain to pass before it expires.
        this.millis = leasePercent > 0 ? tick.multipliedBy(electionTicks - 1L).toMillis() : 0;
    }

    /** How long this node promises not to support another leader, in milliseconds; 0 if leases are off. */
    public long millis() {
        return millis;
    }

    /** The duration of a leader's lease, in nanoseconds: the configured share of {@link #millis}. */
    public long leaseNanos() {
        return Duration.ofMillis(millis).toNanos() / 100 * leasePercent;
    }

    /**
     * Whether a voter counts toward this node's lease if it has promised not to support another leader for
     * {@code promisedMillis}.
     */
    public boolean isMetBy(long promisedMillis) {
        return millis > 0 && promisedMillis >= millis;
    }

    /**
     * Promises not to support another leader for the minimum election timeout, if leases are on. Call it for each
     * message from the leader, and after a restart.
     */
    public void make(long nowTick) {
        if (leasePercent > 0) {
            untilTick = nowTick + electionTicks;
        }
    }

    /** Whether this node is still bound by its promise not to support another leader. */
    public boolean holds(long nowTick) {
        return nowTick < untilTick;
    }
}
