package io.quorate.api;

import java.time.Duration;

/**
 * The limits of {@link Replica#submit}. They may differ between replicas: each command carries the limits of the
 * replica that it was submitted to.
 *
 * @param timeout how long a submitted command or a read waits for a leader and retries
 * @param keyLifetime how long the group remembers an idempotency key, counted from its first use
 * @param keysMax the most keys that the group remembers; at this limit, a command with a new key is refused
 */
public record SubmitLimits(Duration timeout, Duration keyLifetime, int keysMax) {

    private static final Duration DURATION_MAX = Duration.ofDays(3_650);

    /** The length of the longest idempotency key, in bytes of UTF-8. */
    public static final int KEY_BYTES_MAX = 255;

    /**
     * A timeout of 10 s, and up to 20 million idempotency keys, each remembered for one hour. With exactly this number,
     * the limit is lowered to the keys that fit into a quarter of each member's heap, together with those of its other
     * groups. Any other number is lowered to what fits into half.
     */
    public static final SubmitLimits DEFAULT =
            new SubmitLimits(Duration.ofSeconds(10), Duration.ofHours(1), 20_000_000);

    public SubmitLimits {
        check("timeout", timeout);
        check("keyLifetime", keyLifetime);
        if (keysMax < 1) {
            throw new IllegalArgumentException("keysMax must be positive: " + keysMax);
        }
    }

    private static void check(String name, Duration value) {
        if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(DURATION_MAX) > 0) {
            throw new IllegalArgumentException(name + " must be from 1 ms to 10 years: " + value);
        }
    }

    /** A copy with another timeout. */
    public SubmitLimits withTimeout(Duration newTimeout) {
        return new SubmitLimits(newTimeout, keyLifetime, keysMax);
    }

    /** A copy with other limits for idempotency keys. */
    public SubmitLimits withKeys(Duration lifetime, int countMax) {
        return new SubmitLimits(timeout, lifetime, countMax);
    }
}
