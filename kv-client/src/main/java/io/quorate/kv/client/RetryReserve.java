package io.quorate.kv.client;

import java.util.concurrent.TimeUnit;

/**
 * The end of a call's time, in which a refused write is not sent again. A try without time for its
 * answer would turn a sure refusal into an unknown outcome.
 */
final class RetryReserve {

    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private RetryReserve() {}

    /** The reserve of a call that had this much time at its start. */
    static long nanos(long callNanos) {
        return Math.min(MAX_NANOS, Math.max(0, callNanos) / 10);
    }
}
