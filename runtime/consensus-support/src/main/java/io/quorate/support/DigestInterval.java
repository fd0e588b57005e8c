package io.quorate.support;

import java.time.Duration;

/** The range of the time between two scheduled comparisons of a group's states. */
public final class DigestInterval {

    /** The shortest interval, and the default. */
    public static final Duration MIN = Duration.ofSeconds(5);

    private static final Duration MAX = Duration.ofDays(3_650);

    private DigestInterval() {}

    /**
     * Returns the interval.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public static Duration checked(Duration interval) {
        if (!interval.isZero() && (interval.compareTo(MIN) < 0 || interval.compareTo(MAX) > 0)) {
            throw new IllegalArgumentException(
                    "the digest interval must be from 5 s to 10 years, or 0 for none: " + interval);
        }
        return interval;
    }
}
