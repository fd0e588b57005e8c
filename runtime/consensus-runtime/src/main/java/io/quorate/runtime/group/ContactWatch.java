package io.quorate.runtime.group;

import io.quorate.runtime.core.CatchUpWatch;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tells from a leader's reports whether a member has answered it since this watch began, is silent, or has caught up.
 * Internal.
 *
 * <p>A leader counts the age of a contact in ticks, which it misses while it is paused. So the watch too counts only
 * time in which reports kept coming: at most one period for each.
 */
public final class ContactWatch {
    /** How far a member that has caught up may lag. */
    public static final Duration LAG_MAX = CatchUpWatch.LAG_MAX;

    /** A contact may be this much older than the leader reports, even without a pause. */
    private static final long MARGIN_MILLIS = 500;

    /** A member that has not answered its leader for this long counts as stopped. */
    private static final long SILENCE_MILLIS = 3_000;

    private final CatchUpWatch catchUp = new CatchUpWatch();
    private final LongSupplier nanoTime;
    private final long periodNanos;
    private long reportNanos;
    private Duration watched = Duration.ZERO;

    /** @param period how long the caller waits before it asks for the next report */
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

    /** Whether a member that runs would have answered between the beginning and the last report. */
    public synchronized boolean isOverdue() {
        return isSilent(watched.toMillis());
    }

    /** Whether a member counts as stopped, by the age of its last contact; negative for none. */
    public static boolean isSilent(long ageMillis) {
        return ageMillis < 0 || ageMillis >= SILENCE_MILLIS;
    }

    /**
     * Takes a report, and returns whether a learner may become a voter.
     *
     * @param matched the last position that it has; negative if the leader does not know it
     */
    public boolean hasCaughtUp(long ageMillis, long matched, long decided) {
        return matched >= goal(decided) && !isSilent(ageMillis);
    }

    /** Takes a report of the decided position, and returns the one that a member must have to count as caught up. */
    public synchronized long goal(long decided) {
        return catchUp.goal(decided, nanoTime.getAsLong());
    }
}
