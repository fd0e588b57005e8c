package io.quorate.kv.protocol;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Limits the memory that the clients of a node hold, over all its front ends: requests that are
 * arriving or running, queued transactions, and unread replies. Thread-safe, and free of locks.
 *
 * <p>Each connection or call counts its bytes in a {@link Share}. Small shares may grow until the
 * total is 50 % above the limit, so that large requests cannot crowd out small ones.
 */
public final class BufferLimit {

    /**
     * The bytes that are counted for each call in flight, in addition to its request. They cover a
     * small reply.
     */
    public static final int CALL_BYTES = 4 << 10;

    /**
     * A {@link Share} counts as stalled if it has released no bytes for this long. This is longer
     * than the default timeout of a call.
     */
    public static final Duration STALL = Duration.ofSeconds(15);

    /**
     * The granularity of the total. A {@link Share}'s bytes are rounded down to a multiple of this
     * before they count, so most small requests do not touch the shared counter.
     */
    private static final long UNIT_BYTES = 4 << 10;

    private static final long SMALL_BYTES = 32 << 10;

    /**
     * The byte count that marks a closed share. It is so negative that later additions cannot make
     * it positive.
     */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    private final long bytesMax;
    private final LongSupplier nanoTime;
    private final AtomicLong total = new AtomicLong();
    private final LongAdder refused = new LongAdder();

    /** The open shares that have ever held at least {@link #UNIT_BYTES}. */
    private final Set<Share> holders = ConcurrentHashMap.newKeySet();

    /** Creates a limit of {@code bytesMax} for all shares together. */
    public BufferLimit(long bytesMax, LongSupplier nanoTime) {
        this.bytesMax = bytesMax;
        this.nanoTime = nanoTime;
    }

    /**
     * Opens an empty {@link Share}, which counts the bytes of one connection or call.
     *
     * @param evict called by {@link #evictStalled}, on any thread. It should close the connection
     *     if the client has caused the stall
     */
    public Share open(Runnable evict) {
        return new Share(evict);
    }

    public long bytesMax() {
        return bytesMax;
    }

    /** The bytes that all shares hold. */
    public long heldBytes() {
        return total.get();
    }

    /** How many requests and replies were refused for lack of memory. */
    public long refused() {
        return refused.sum();
    }

    /**
     * Evicts the stalled shares if more than half of the memory is in use, so that clients that
     * stop sending or reading cannot take the memory away from others. Call it about once a second.
     */
    public void evictStalled() {
        holders.removeIf(share -> share.held.get() < 0);
        if (total.get() <= bytesMax / 2) {
            return;
        }
        long now = nanoTime.getAsLong();
        for (Share share : holders) {
            if (share.held.get() >= UNIT_BYTES && now - share.progressNanos > STALL.toNanos()) {
                share.evict.run();
            }
        }
    }

    private static long counted(long bytes) {
        return Math.max(0, bytes) & -UNIT_BYTES;
    }

    /** The bytes that one connection or call holds. */
    public final class Share {
        private final Runnable evict;
        private final AtomicLong held = new AtomicLong();

        /** When the share last shrank, or began to hold memory. */
        private volatile long progressNanos;

        private volatile boolean listed;

        private Share(Runnable evict) {
            this.evict = evict;
        }

        /**
         * Adds bytes that are in memory already to this share, even beyond the limit. A negative
         * number releases bytes.
         */
        public void add(long bytes) {
            long before;
            long change;
            do {
                before = held.get();
                change = counted(before + bytes) - counted(before);
                // Before the bytes show, or an idle share would look stalled as it begins to hold
                // them.
                if (change < 0 || (change > 0 && before < UNIT_BYTES)) {
                    markProgress();
                }
            } while (!held.compareAndSet(before, before + bytes));
            if (change == 0) {
                return;
            }
            total.addAndGet(change);

            if (!listed) {
                listed = true;
                holders.add(this);
            }
        }

        /** Restarts the share's stall timeout, because its client has begun another request. */
        public void markProgress() {
            progressNanos = nanoTime.getAsLong();
        }

        /**
         * Adds {@code bytes} to this share if the memory limit allows it. Otherwise counts a
         * refusal, and returns false.
         */
        public boolean tryAdd(long bytes) {
            add(bytes);
            if (bytes <= 0 || !isOverLimit()) {
                return true;
            }
            long before = held.getAndAdd(-bytes);
            total.addAndGet(counted(before - bytes) - counted(before));
            countRefusal();
            return false;
        }

        /** Whether the memory is used up, so that this share must not grow. */
        public boolean isOverLimit() {
            long own = held.get();
            return own >= UNIT_BYTES
                    && total.get() >= bytesMax + (own > SMALL_BYTES ? 0 : bytesMax / 2);
        }

        /**
         * Whether this share holds more than {@link #SMALL_BYTES}, and all shares together are at
         * least 25 % above the limit. That can happen because {@link #add} never refuses bytes.
         */
        public boolean isFarOverLimit() {
            return held.get() > SMALL_BYTES && total.get() >= bytesMax + bytesMax / 4;
        }

        /** Counts a request that the caller has refused because of {@link #isOverLimit}. */
        public void countRefusal() {
            refused.increment();
        }

        /** Releases all bytes, and ignores later changes. */
        public void close() {
            total.addAndGet(-counted(held.getAndSet(CLOSED)));
            if (listed) {
                holders.remove(this);
            }
        }
    }
}
