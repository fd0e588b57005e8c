package io.quorate.runtime.digest;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * What a replica's last digest has cost, and so how long it rests before one that nobody has asked for.
 *
 * @param endNanos when the digest was done
 * @param workNanos how long it took
 * @param bytes the size of the state
 */
record DigestCost(long endNanos, long workNanos, long bytes) {

    /** Digests take one part of the time in this many. */
    private static final int PARTS = 100;

    /**
     * The rest for each byte: 8 s for a megabyte, and hours for a gigabyte. Commands wait while a state is captured, so
     * long pauses must be rare even if their share of the time is small.
     */
    private static final long NANOS_PER_BYTE = 8_000;

    /**
     * What a comparison is taken to cost besides the digest: it has three calls to each member, and each message of an
     * idle node wakes several threads.
     */
    private static final long MESSAGES_NANOS = TimeUnit.MICROSECONDS.toNanos(2_500);

    /** How long the other groups of the node must wait for such a digest. */
    long turnNanos() {
        return PARTS * (MESSAGES_NANOS + workNanos);
    }

    long restNanos(Duration interval) {
        return Math.max(interval.toNanos(), Math.max(turnNanos(), NANOS_PER_BYTE * bytes));
    }

    /** What is left of the rest; not positive once it is over. */
    long restLeftNanos(Duration interval, long nowNanos) {
        return restNanos(interval) - (nowNanos - endNanos);
    }
}
