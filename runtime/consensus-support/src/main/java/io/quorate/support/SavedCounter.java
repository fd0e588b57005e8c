package io.quorate.support;

import java.time.Duration;
import java.time.Instant;

/**
 * A counter as a backup has it, such as the newest version or fencing token. The group went on counting after the
 * backup, so a restored group must skip numbers that it knows nothing about.
 *
 * <p>Time bounds them: a restored counter continues at the number of microseconds since 2025, or above. So it is also
 * above the counters of all groups that were restored earlier, from any backup, unless one has counted more than a
 * million a second on average. It stays below 2<sup>53</sup>, up to which JSON numbers are exact, for more than two
 * centuries.
 *
 * @param value the highest number that was given out before the backup
 * @param timeMillis the Unix time at which the counter had this value; 0 if it is unknown
 */
public record SavedCounter(long value, long timeMillis) {

    private static final long COUNTS_PER_MILLI = 1_000;
    private static final long FIRST_MILLIS =
            Instant.parse("2025-01-01T00:00:00Z").toEpochMilli();
    private static final long LAST_MILLIS =
            Instant.parse("2250-01-01T00:00:00Z").toEpochMilli();
    private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();

    /**
     * The first number to give out after a restore. All replicas must get the same one, so take the time from a
     * command.
     *
     * @param nowMillis the Unix time at which the restored group begins to serve. If the counter is ahead of it, a
     *     clock is or was wrong, and the counter skips the backup's age instead: at least a year if the time is
     *     implausible, or before the backup
     */
    public long resumeAt(long nowMillis) {
        // A clock that was reset may show the very first days, when the count is still small.
        if (isPlausible(nowMillis) && nowMillis >= FIRST_MILLIS + YEAR_MILLIS && countAt(nowMillis) > value) {
            return countAt(nowMillis) + 1;
        }
        long savedMillis = isPlausible(timeMillis) ? timeMillis : FIRST_MILLIS;
        long elapsedMillis = nowMillis - savedMillis;
        if (elapsedMillis < 0 || !isPlausible(nowMillis)) {
            // The remainder grows with the wrong clock, so that a later restore still skips more.
            elapsedMillis = YEAR_MILLIS + Math.floorMod(elapsedMillis, YEAR_MILLIS);
        }
        long saved = Math.max(value, countAt(savedMillis));
        return Math.addExact(saved, elapsedMillis * COUNTS_PER_MILLI + 1);
    }

    /**
     * Whether a counter with this value was restored later than a Unix time. One that has only counted stays far below
     * the time's count. Internal.
     *
     * @hidden
     */
    public static boolean wasResumedAfter(long value, long millis) {
        return value > countAt(Math.max(millis, FIRST_MILLIS + YEAR_MILLIS));
    }

    private static long countAt(long millis) {
        return (millis - FIRST_MILLIS) * COUNTS_PER_MILLI;
    }

    private static boolean isPlausible(long millis) {
        return millis >= FIRST_MILLIS && millis <= LAST_MILLIS;
    }
}
