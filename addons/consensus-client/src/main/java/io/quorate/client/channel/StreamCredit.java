package io.quorate.client.channel;

import io.quorate.api.internal.RecentSum;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * How many bytes a node may send on one stream, from its beginning. gRPC's own window is the same for all streams of a
 * connection, and grows to megabytes, which each paused reader would then hold. This credit is ahead of the reader by
 * what it reads in a few round trips. So a fast reader fills a long link, and a slow one holds little. Not thread-safe.
 */
public final class StreamCredit {

    static final long AHEAD_BYTES_MIN = 128 << 10;

    /** gRPC's own window grows no further. */
    static final long AHEAD_BYTES_MAX = 8 << 20;

    /** With more than one, the credit of a reader that waits for the link grows. */
    private static final int ROUND_TRIPS = 4;

    private static final long HORIZON_NANOS_MIN = Duration.ofMillis(50).toNanos();
    private static final long HORIZON_NANOS_MAX = Duration.ofSeconds(4).toNanos();

    private final LongSupplier nanoTime;
    private final long startNanos;
    private RecentSum recent = new RecentSum(Duration.ofNanos(HORIZON_NANOS_MIN));
    private long read;
    private long granted = AHEAD_BYTES_MIN;

    /** Begins as the stream's request is sent. */
    public StreamCredit(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /** Records the node's first answer, which has taken a round trip. */
    public void onOpened() {
        long horizon = ROUND_TRIPS * (nanoTime.getAsLong() - startNanos);
        recent = new RecentSum(Duration.ofNanos(Math.clamp(horizon, HORIZON_NANOS_MIN, HORIZON_NANOS_MAX)));
    }

    /** Records that the reader has taken a reply, and returns whether {@link #granted} has risen. */
    public boolean onRead(long bytes) {
        long now = nanoTime.getAsLong();
        read += bytes;
        recent.add(bytes, now);
        long ahead = Math.min(AHEAD_BYTES_MIN + (long) recent.get(now), AHEAD_BYTES_MAX);
        // Small steps are not worth a message.
        if (read + ahead - granted < ahead / 8) {
            return false;
        }
        granted = read + ahead;
        return true;
    }

    public long granted() {
        return granted;
    }
}
