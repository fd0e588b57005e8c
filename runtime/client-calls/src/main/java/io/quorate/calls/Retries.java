package io.quorate.calls;

import java.util.function.IntToLongFunction;
import java.util.random.RandomGenerator;

/**
 * How often something is tried, and with which pauses.
 *
 * @param attemptsMax the maximum number of attempts, including the first
 * @param delays gives the pause in milliseconds after so many failures, at least 1
 */
public record Retries(int attemptsMax, IntToLongFunction delays) {

    /** Exponential backoff with jitter, and no limit on the number of attempts. */
    public static Retries exponential(long initialMillis, long millisMax, RandomGenerator random) {
        return new Retries(Integer.MAX_VALUE, failures -> shorten(doubled(initialMillis, millisMax, failures), random));
    }

    /** A delay of at most a day, which doubles with each failure after the first. */
    public static long doubled(long initialMillis, long millisMax, int failures) {
        // Cap at 30 doublings: they raise even 1 ms above a day, and the shift cannot overflow.
        return Math.min(millisMax, initialMillis << Math.min(failures - 1, 30));
    }

    /** Shortens a delay by up to half, so that clients that failed together do not retry together. */
    public static long shorten(long millis, RandomGenerator random) {
        return random.nextLong((millis + 1) / 2, millis + 1);
    }

    boolean allowsRetry(int failedAttempts) {
        return failedAttempts < attemptsMax;
    }

    long delayMillis(int failures) {
        return delays.applyAsLong(failures);
    }
}
