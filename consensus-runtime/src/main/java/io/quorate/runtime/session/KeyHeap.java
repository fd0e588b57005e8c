package io.quorate.runtime.session;

import java.util.concurrent.atomic.AtomicLong;

/**
 * One group's part of the heap that the idempotency keys of all groups in this process share: a
 * quarter of it, since loading a snapshot holds the keys twice. Thread-safe.
 */
final class KeyHeap {

    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;

    /** A group's bytes are rounded down to a multiple of this, so that they rarely change. */
    private static final long UNIT_BYTES = 1 << 20;

    private static final AtomicLong ALL_BYTES = new AtomicLong();

    /** A state on disk returns all keys as rows, which take about twice their packed size again. */
    private static final int DURABLE_WEIGHT = 3;

    private final AtomicLong ownBytes = new AtomicLong();
    private final int weight;

    KeyHeap(boolean isDurable) {
        this.weight = isDurable ? DURABLE_WEIGHT : 1;
    }

    /** Records how much the group's keys take. */
    void set(long bytes) {
        long rounded = weight * bytes / UNIT_BYTES * UNIT_BYTES;
        if (rounded != ownBytes.get()) {
            ALL_BYTES.addAndGet(rounded - ownBytes.getAndSet(rounded));
        }
    }

    /** How much the group's keys may take, beside those of the other groups. */
    long spareBytes() {
        return Math.max(0, BYTES_MAX - ALL_BYTES.get() + ownBytes.get()) / weight;
    }
}
