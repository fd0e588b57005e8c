package io.quorate.backup.schedule;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Limits the rate of a snapshot's upload, and ends one that must not go on. For one thread. */
final class UploadPace {
    private final long bytesPerSecond;
    private final SpoolSpace space;
    private final BooleanSupplier isCancelled;

    private long nextNanos;
    private boolean hadSpareSpace;

    UploadPace(long bytesPerSecond, SpoolSpace space, BooleanSupplier isCancelled) {
        this.bytesPerSecond = bytesPerSecond;
        this.space = space;
        this.isCancelled = isCancelled;
    }

    void begin() {
        nextNanos = System.nanoTime();
        hadSpareSpace = space.spareBytes() > 0;
    }

    /** Waits until so many bytes may be sent. */
    void await(int bytes) throws IOException {
        try {
            TimeUnit.NANOSECONDS.sleep(nextNanos - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the node stops");
        }
        nextNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(bytes) / bytesPerSecond;
        if (isCancelled.getAsBoolean()) {
            throw new IOException("the upload is cancelled");
        }
        if (hadSpareSpace && space.spareBytes() == 0) {
            throw new IOException(
                    "the node's disk has run low, and needs the space of the snapshot that was being uploaded");
        }
    }
}
