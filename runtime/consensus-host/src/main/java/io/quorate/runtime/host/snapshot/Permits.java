package io.quorate.runtime.host.snapshot;

import java.util.LinkedHashMap;
import java.util.Objects;

/**
 * A non-blocking semaphore that limits how many replicas of a node do something at once, such as taking a snapshot.
 * Waiters get a permit in FIFO order. Thread-safe.
 */
public final class Permits {
    private final LinkedHashMap<Holder, Runnable> waiting = new LinkedHashMap<>();
    private final boolean isShared;
    private int free;

    /** @param count the number of permits; 1 for a replica that does not share its node with other groups */
    public Permits(int count) {
        this.isShared = count > 1;
        this.free = count;
    }

    /** Holds at most one permit. */
    public final class Holder {
        private volatile boolean isHeld;
        private boolean isClosed;

        /** Whether several replicas share these permits, so that others may be waiting for one. */
        boolean isShared() {
            return isShared;
        }

        /** Takes a free permit unless this holder has one already, and returns whether it has one now. */
        public boolean tryAcquire() {
            synchronized (Permits.this) {
                if (!isHeld && !isClosed && free > 0) {
                    free--;
                    isHeld = true;
                }
                return isHeld;
            }
        }

        /**
         * As {@link #tryAcquire}, but queues for a permit if none is free. {@code granted} then runs when this holder
         * gets a permit, on the thread that released it.
         */
        public boolean acquireOrQueue(Runnable granted) {
            synchronized (Permits.this) {
                if (!tryAcquire() && !isClosed) {
                    waiting.put(this, granted);
                }
                return isHeld;
            }
        }

        /** Releases this holder's permit, if it has one. */
        public void release() {
            if (isHeld) {
                passOn().run();
            }
        }

        private Runnable passOn() {
            synchronized (Permits.this) {
                if (!isHeld) {
                    return () -> {};
                }
                isHeld = false;
                if (waiting.isEmpty()) {
                    free++;
                    return () -> {};
                }
                Holder next = waiting.keySet().iterator().next();
                next.isHeld = true;
                return Objects.requireNonNull(waiting.remove(next));
            }
        }

        /** Releases this holder's permit or stops waiting for one. The holder acquires no more permits afterwards. */
        public void close() {
            synchronized (Permits.this) {
                isClosed = true;
                waiting.remove(this);
            }
            release();
        }
    }
}
