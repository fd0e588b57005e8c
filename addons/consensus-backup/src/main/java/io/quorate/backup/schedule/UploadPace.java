package io.quorate.backup.schedule;

import io.quorate.api.internal.RateLimit;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits the rate of a snapshot's upload, and ends one that must not go on. While the replica applies commands, the
 * upload also takes only a small share of the processors. For one thread.
 */
final class UploadPace {
    /** Under load, an upload takes one part in this many of the machine's processor time. */
    private static final int PARTS = 25;

    private final RateLimit rate;
    private final CommandSpool spool;
    private final BooleanSupplier isCancelled;

    private long lastNanos;
    private long lastCpuNanos;
    private long lastPosition;

    private boolean hadSpareSpace;

    UploadPace(long bytesPerSecond, CommandSpool spool, BooleanSupplier isCancelled) {
        this.rate = new RateLimit(bytesPerSecond, Duration.ZERO);
        this.spool = spool;
        this.isCancelled = isCancelled;
    }

    void begin() {
        hadSpareSpace = spool.space().spareBytes() > 0;
        beginPart();
    }

    private void beginPart() {
        lastNanos = System.nanoTime();
        lastCpuNanos = cpuNanos();
        lastPosition = spool.needed();
    }

    /** Always -1 where Java cannot measure it. */
    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().isCurrentThreadCpuTimeSupported()
                ? ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()
                : -1;
    }

    /** Waits until the next part may be sent. */
    void await(int bytes) throws IOException {
        long loadNanos = spool.needed() == lastPosition ? 0 : cpuNanos() - lastCpuNanos;
        long now = System.nanoTime();
        long restNanos = lastNanos + partNanos(loadNanos, Runtime.getRuntime().availableProcessors()) - now;
        try {
            TimeUnit.NANOSECONDS.sleep(Math.max(restNanos, rate.reserve(bytes, now)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        }
        beginPart();
        if (isCancelled.getAsBoolean()) {
            throw new IOException("the upload is cancelled");
        }
        if (hadSpareSpace && spool.space().spareBytes() == 0) {
            throw new IOException(
                    "the node's disk has run low, and needs the space of the snapshot that was being uploaded");
        }
    }

    /**
     * The least time for a part.
     *
     * @param cpuNanos the processor time that it has taken while commands were applied
     */
    static long partNanos(long cpuNanos, int processors) {
        return PARTS * cpuNanos / processors;
    }
}
