package io.quorate.runtime.session;

import java.util.function.LongSupplier;

/**
 * The wall clock of all replicas of a group in a test, in milliseconds since 1970. It stands still until it is set.
 * Thread-safe. Internal.
 *
 * <p>Replicas that share it need no estimate: it is the group's time. Their sessions never expire, since a step of this
 * clock does not mean that a sender has been silent.
 *
 * @hidden
 */
public final class ManualClock implements LongSupplier {

    /** Longer than any test advances the time, and short enough to be added to it. */
    static final long SESSION_TIMEOUT_MILLIS = 1L << 60;

    private volatile long millis;

    public ManualClock(long millis) {
        this.millis = millis;
    }

    @Override
    public long getAsLong() {
        return millis;
    }

    /** Moves the clock forward. An earlier time changes nothing. */
    public synchronized void advanceTo(long later) {
        millis = Math.max(millis, later);
    }
}
