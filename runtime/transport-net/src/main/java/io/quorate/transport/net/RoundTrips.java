package io.quorate.transport.net;

import java.util.concurrent.TimeUnit;

/** The last three round trips of pings over a connection. Thread-safe. */
final class RoundTrips {

    private static final long JITTER_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private final long[] samples = new long[3];
    private int count;

    synchronized void add(long nanos) {
        System.arraycopy(samples, 0, samples, 1, samples.length - 1);
        samples[0] = Math.max(1, nanos);
        count = Math.min(samples.length, count + 1);
    }

    /** Lets the next sample replace the earlier ones, since a new connection may take another path. */
    synchronized void restart() {
        count = 0;
    }

    /** The shortest of them, or after a restart the last one; 0 if there never was any. */
    synchronized long nanos() {
        long shortest = samples[0];
        for (int i = 1; i < count; i++) {
            shortest = Math.min(shortest, samples[i]);
        }
        return shortest;
    }

    /** Whether there are three, and the newest is close to the shortest. */
    synchronized boolean isSteady() {
        long shortest = nanos();
        return count == samples.length && samples[0] - shortest <= shortest / 4 + JITTER_NANOS;
    }
}
