package io.quorate.runtime.group;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells from a leader's reports whether a member has answered it since this watch began. Internal.
 *
 * <p>A leader counts the age of a contact in ticks, which it misses while it is paused. So the
 * watch too counts only time in which reports kept coming: at most one period for each.
 */
public final class ContactWatch {
    /** A contact may be this much older than the leader reports, even without a pause. */
    private static final long MARGIN_MILLIS = 500;

    private final LongSupplier nanoTime;
    private final long periodNanos;
    private long reportNanos;
    private Duration watched = Duration.ZERO;

    /**
     * @param period how long the caller waits before it asks for the next report
     */
    public ContactWatch(LongSupplier nanoTime, Duration period) {
        this.nanoTime = nanoTime;
        this.periodNanos = period.toNanos();
        this.reportNanos = nanoTime.getAsLong();
    }

    /**
     * Takes a report, and returns whether its contact is later than the beginning of the watch.
     *
     * @param ageMillis the age of the last contact; negative if there was none
     */
    public synchronized boolean isNew(long ageMillis) {
        long now = nanoTime.getAsLong();
        watched = watched.plusNanos(Math.min(now - reportNanos, periodNanos));
        reportNanos = now;
        return ageMillis >= 0 && ageMillis + MARGIN_MILLIS < watched.toMillis();
    }

    /** The time that has counted up to the last report. */
    public synchronized Duration watched() {
        return watched;
    }
}
