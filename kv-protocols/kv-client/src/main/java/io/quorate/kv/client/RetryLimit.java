package io.quorate.kv.client;

import java.time.Duration;

/**
 * Limits the retries of one transaction after conflicts. The client's {@link RetryPolicy} sets the delays between them.
 *
 * @param attemptsMax the maximum number of attempts; at least 1
 * @param deadline how long after the start of the first attempt another may start; each call within an attempt takes at
 *     most the client's timeout
 */
public record RetryLimit(int attemptsMax, Duration deadline) {

    /** At most 100 attempts, all started within 10 s. */
    public static final RetryLimit DEFAULT = new RetryLimit(100, Duration.ofSeconds(10));

    public RetryLimit {
        if (attemptsMax < 1) {
            throw new IllegalArgumentException("a limit of " + attemptsMax + " attempts is less than 1");
        }
        if (deadline.isNegative()) {
            throw new IllegalArgumentException("deadline " + deadline + " is negative");
        }
    }
}
