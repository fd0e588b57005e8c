package io.quorate.backup.schedule;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Limits the rate of a snapshot's upload, and ends one that must not go on. While the replica
 * applies commands, the upload also takes only a small share of the processors. For one thread.
 */
final class UploadPace {
    /** Under load, an upload takes one part in this many of the machine's processor time. */
    private static final int PARTS = 25;

    private final long bytesPerSecond;
    private final CommandSpool spool;
    private final BooleanSupplier isCancelled;

    private long lastNanos;
    private long lastCpuNanos;
    private long lastPosition;
    private int lastBytes;
    private boolean hadSpareSpace;

    UploadPace(long bytesPerSecond, CommandSpool spool, BooleanSupplier isCancelled) {
        this.bytesPerSecond = bytesPerSecond;
        this.spool = spool;
        this.isCancelled = isCancelled;
    }

    void begin() {
        hadSpareSpace = spool.space().spareBytes() > 0;
        beginPart(0);
    }

    private void beginPart(int bytes) {
        lastNanos = System.nanoTime();
        lastCpuNanos = cpuNanos();
        lastPosition = spool.needed();
        lastBytes = bytes;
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
        long partNanos =
                partNanos(lastBytes, loadNanos, Runtime.getRuntime().availableProcessors());
        try {
            TimeUnit.NANOSECONDS.sleep(lastNanos + partNanos - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        }
        beginPart(bytes);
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
    long partNanos(int bytes, long cpuNanos, int processors) {
        return Math.max(
                TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond, PARTS * cpuNanos / processors);
    }
}
