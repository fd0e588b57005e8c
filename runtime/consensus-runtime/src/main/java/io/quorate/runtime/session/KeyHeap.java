package io.quorate.runtime.session;

import java.util.concurrent.atomic.AtomicLong;

/**
 * One group's part of the heap that the idempotency keys of all groups in this process share: a quarter of it, since
 * loading a snapshot holds the keys twice. Thread-safe.
 */
final class KeyHeap {

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

    /** A group's bytes are rounded down to a multiple of this, so that they rarely change. */
    private static final long UNIT_BYTES = 4 << 10;

    /** Only groups with few keys may use this last part, so that a busy one cannot shut them out. */
    private static final long RESERVED_BYTES = BYTES_MAX / 16;

    private static final long FEW_BYTES = BYTES_MAX / 256;

    private static final AtomicLong ALL_BYTES = new AtomicLong();

    /** A state on disk returns all keys as rows, which take about twice their packed size again. */
    private static final int DURABLE_WEIGHT = 3;

    private final AtomicLong ownBytes = new AtomicLong();
    private final int weight;
    private volatile boolean isDetached;
    private volatile Runnable onExceeded = () -> {};

    KeyHeap(boolean isDurable) {
        this.weight = isDurable ? DURABLE_WEIGHT : 1;
    }

    /** Sets what runs, on the apply thread, when the keys change and fill their room. */
    void whenExceeded(Runnable action) {
        onExceeded = action;
    }

    /** Stops counting the keys of a group that is closed or simulated. */
    void detach() {
        isDetached = true;
        set(0);
    }

    /** Records how much the group's keys take. */
    void set(long bytes) {
        long rounded = isDetached ? 0 : Math.min(weight * bytes, BYTES_MAX - RESERVED_BYTES) / UNIT_BYTES * UNIT_BYTES;
        if (rounded != ownBytes.get()) {
            ALL_BYTES.addAndGet(rounded - ownBytes.getAndSet(rounded));
            if (bytes + UNIT_BYTES > spareBytes()) {
                onExceeded.run();
            }
        }
    }

    /** How much the group's keys may take, beside those of the other groups. */
    long spareBytes() {
        if (isDetached) {
            return Long.MAX_VALUE;
        }
        long left = Math.max(0, BYTES_MAX - ALL_BYTES.get() + ownBytes.get());
        return Math.max(left - RESERVED_BYTES, Math.min(left, FEW_BYTES)) / weight;
    }

    /** Whether the group has more than a few keys. */
    boolean isUsed() {
        return ownBytes.get() > 0;
    }
}
