package io.quorate.runtime.host.loop;

import io.quorate.runtime.platform.Lanes;

/**
 * Decides when a core receives its ticks. An idle replica sleeps through the ticks that the core allows to be
 * postponed, and delivers them before the next input.
 *
 * <p>Invariant: when a core has received {@code n} ticks after an input, at least {@code n - 1} tick intervals have
 * passed. A leader's lease relies on this: a follower that hears from the leader promises not to help elect another one
 * for a time, and counts that time in ticks.
 *
 * <p>Invariant: after a pause, such as a long garbage collection, a core receives at once at most the ticks that
 * {@link #sleep} allowed to be postponed, plus one. So it does not suspect its peers because of the time in which it
 * was not running.
 */
public final class Ticks {

    private final Lanes lanes;
    private final long tickNanos;
    private final Runnable wake;

    /** The time at which the newest tick was due. */
    private long newestNanos;

    /** The maximum number of ticks to deliver at once. */
    private long ahead = 1;

    /** Whether a wake-up timer is pending. */
    private boolean armed;

    private long armedNanos;

    private boolean isSuspended;

    /** @param wake starts a batch on the loop lane, which delivers the due ticks */
    public Ticks(Lanes lanes, long tickNanos, Runnable wake) {
        this.lanes = lanes;
        this.tickNanos = tickNanos;
        this.wake = wake;
    }

    public long intervalNanos() {
        return tickNanos;
    }

    /** Stops all ticks until the next {@link #begin}. The ticks missed meanwhile are dropped. */
    public synchronized void suspend() {
        isSuspended = true;
        armed = false;
    }

    public synchronized void begin() {
        isSuspended = false;
        newestNanos = lanes.nanoTime();
        sleep(0);
    }

    /**
     * Returns the number of ticks that are due, and counts them as delivered. Call it after the loop lane has dequeued
     * the inputs of its current batch.
     */
    public synchronized long due() {
        if (isSuspended) {
            return 0;
        }
        long now = lanes.nanoTime();
        long passed = (now - newestNanos) / tickNanos;
        if (passed > ahead) {
            newestNanos = now;
            return ahead;
        }
        newestNanos += passed * tickNanos;
        return passed;
    }

    /**
     * Sets the timer for the first tick that may not be postponed.
     *
     * @param quiet how many upcoming ticks may be postponed
     */
    public synchronized void sleep(long quiet) {
        ahead = quiet + 1;
        long end = end();
        if (!isSuspended && (!armed || armedNanos - end > 0)) {
            arm(end);
        }
    }

    private long end() {
        return newestNanos + ahead * tickNanos;
    }

    private void arm(long atNanos) {
        armed = true;
        armedNanos = atNanos;
        lanes.loopAfter(Math.max(0, atNanos - lanes.nanoTime()), () -> fired(atNanos));
    }

    /** Handles a timer. A timer that a newer one has superseded does nothing. */
    private void fired(long atNanos) {
        synchronized (this) {
            if (!armed || armedNanos != atNanos) {
                return;
            }
            long end = end();
            if (end - lanes.nanoTime() > 0) {
                arm(end);
                return;
            }
            armed = false;
        }
        wake.run();
    }
}
