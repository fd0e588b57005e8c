package io.quorate.backup.schedule;

import io.quorate.backup.archive.Archive;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The disk space and the memory that the {@link CommandSpool}s of a node share. Thread-safe. */
final class SpoolSpace {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The smallest limit holds a few files, so that not all commands are dropped at once. */
    private static final int FILES_MIN = 4;

    private final long bytesMax;
    private final LongSupplier spareBytes;
    private final LongSupplier nanoTime;
    private final BatchMemory memory = new BatchMemory();
    private final AtomicLong used = new AtomicLong();
    private final Set<CommandSpool> spools = new CopyOnWriteArraySet<>();

    private volatile long nextCheckNanos;
    private volatile long lastSpareBytes;

    /** @param spareBytes what the disk has left beyond the needs of the log and the state */
    SpoolSpace(long bytesMax, LongSupplier spareBytes, LongSupplier nanoTime) {
        this.bytesMax = bytesMax;
        this.spareBytes = spareBytes;
        this.nanoTime = nanoTime;
        this.nextCheckNanos = nanoTime.getAsLong();
    }

    BatchMemory memory() {
        return memory;
    }

    void share(CommandSpool spool) {
        spools.add(spool);
    }

    void leave(CommandSpool spool) {
        spools.remove(spool);
    }

    /**
     * Drops commands while the spools are too large, always from the largest, so that a busy group causes no gap in the
     * backups of a quiet one. The caller holds no spool's lock.
     */
    void shrink() {
        boolean hasDropped = true;
        while (hasDropped && isExceeded()) {
            hasDropped = spools.stream()
                    .max(Comparator.comparingLong(CommandSpool::bytes))
                    .map(CommandSpool::dropOldest)
                    .orElse(false);
        }
    }

    void add(long bytes) {
        used.addAndGet(bytes);
    }

    /** The size at which a spool begins its next file. */
    long fileBytes() {
        return Math.min(Archive.OBJECT_BYTES, bytesMax / FILES_MIN);
    }

    /**
     * Whether the spools must shrink. They leave as much space spare as they take, so that they give way long before
     * the disk is low.
     */
    private boolean isExceeded() {
        return used.get() > Math.min(bytesMax, spareBytes());
    }

    /** As of a moment ago. */
    long spareBytes() {
        long now = nanoTime.getAsLong();
        if (now - nextCheckNanos >= 0) {
            lastSpareBytes = spareBytes.getAsLong();
            nextCheckNanos = now + CHECK_NANOS;
        }
        return lastSpareBytes;
    }
}
