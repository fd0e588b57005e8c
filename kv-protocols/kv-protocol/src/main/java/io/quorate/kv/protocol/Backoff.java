package io.quorate.kv.protocol;

import io.quorate.calls.Retries;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * How long a retry loop waits between attempts, and how many attempts it makes. The delay starts at
 * {@code initialDelay} and doubles after each failed attempt, up to {@code delayMax}.
 *
 * @param initialDelay the delay after the first failed attempt; at least 1 ms
 * @param delayMax the longest delay; at most a day
 * @param jitter whether each delay is shortened by a random amount of up to half, so that clients that failed together
 *     do not retry together
 * @param attemptsMax the maximum number of attempts, including the first; a loop also stops at its own deadline
 */
public record Backoff(Duration initialDelay, Duration delayMax, boolean jitter, int attemptsMax) {

    /**
     * Checks the bounds.
     *
     * @throws IllegalArgumentException if a value is out of its bounds
     */
    public Backoff {
        if (initialDelay.toMillis() < 1
                || delayMax.compareTo(initialDelay) < 0
                || delayMax.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("delays from "
                    + initialDelay
                    + " to "
                    + delayMax
                    + " are not an ascending range within 1 ms and a day");
        }
        if (attemptsMax < 1) {
            throw new IllegalArgumentException("a limit of " + attemptsMax + " attempts is less than 1");
        }
    }

    /** Exponential backoff with jitter, and no limit on the number of attempts. */
    public static Backoff exponential(Duration initialDelay, Duration delayMax) {
        return new Backoff(initialDelay, delayMax, true, Integer.MAX_VALUE);
    }

    /** A constant delay, and no limit on the number of attempts. */
    public static Backoff fixed(Duration delay) {
        return new Backoff(delay, delay, false, Integer.MAX_VALUE);
    }

    /** Returns a copy that allows at most this many attempts. */
    public Backoff withAttemptsMax(int attempts) {
        return new Backoff(initialDelay, delayMax, jitter, attempts);
    }

    /** Whether another attempt is allowed after this many have failed. */
    public boolean allowsRetry(int failedAttempts) {
        return failedAttempts < attemptsMax;
    }

    /** The delay before the next attempt, after this many (at least 1) have failed. */
    public long delayMillis(int failedAttempts) {
        long delay = Retries.doubled(initialDelay.toMillis(), delayMax.toMillis(), failedAttempts);
        return jitter ? Retries.shorten(delay, ThreadLocalRandom.current()) : delay;
    }
}
