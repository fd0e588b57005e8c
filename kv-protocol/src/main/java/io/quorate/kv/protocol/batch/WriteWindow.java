package io.quorate.kv.protocol.batch;

import java.util.concurrent.TimeUnit;

/**
 * Bounds the bytes of overlapping writes by what has succeeded in about the last two seconds. So
 * they fill a long link, but before a thin one they queue for far less than their timeout.
 */
final class WriteWindow {

    private static final double HORIZON_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int BYTES_MIN = 128 << 10;

    private long openBytes;

    /** The bytes that have succeeded, each weighted by its age at {@link #updatedNanos}. */
    private double recentBytes;

    private long updatedNanos;

    boolean hasRoom(long nowNanos) {
        return openBytes < BYTES_MIN || openBytes < recentBytes(nowNanos);
    }

    void onSent(int bytes) {
        openBytes += bytes;
    }

    void onEnded(int bytes, boolean hasSucceeded, long nowNanos) {
        openBytes -= bytes;
        recentBytes = recentBytes(nowNanos) + (hasSucceeded ? bytes : 0);
        updatedNanos = nowNanos;
    }

    private double recentBytes(long nowNanos) {
        return recentBytes == 0
                ? 0
                : recentBytes * Math.exp((updatedNanos - nowNanos) / HORIZON_NANOS);
    }
}
