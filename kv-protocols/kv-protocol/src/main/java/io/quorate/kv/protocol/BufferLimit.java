package io.quorate.kv.protocol;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Limits the memory that the clients of a node hold, over all its front ends: requests that are arriving or running,
 * queued transactions, and unread replies. Thread-safe, and free of locks.
 *
 * <p>Each connection or call counts its bytes in a {@link Share}. Small shares may grow until the total is 50 % above
 * the limit, so that large requests cannot crowd out small ones.
 *
 * <p>On a node with further namespaces, each may hold only a multiple of the memory that is still free. So busy ones
 * get equal parts, and a quiet one finds room.
 */
public final class BufferLimit {

    /** The bytes that are counted for each call in flight, in addition to its request. They cover a small reply. */
    public static final int CALL_BYTES = 4 << 10;

    /**
     * A {@link Share} counts as stalled if it has released no bytes for this long. This is longer than the default
     * timeout of a call.
     */
    public static final Duration STALL = Duration.ofSeconds(15);

    /**
     * The granularity of the total. A {@link Share}'s bytes are rounded down to a multiple of this before they count,
     * so most small requests do not touch the shared counter.
     */
    private static final long UNIT_BYTES = 4 << 10;

    private static final long SMALL_BYTES = 32 << 10;

    /** The byte count that marks a closed share. It is so negative that later additions cannot make it positive. */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    /** How many times the free memory a namespace may hold before its large shares stop growing. */
    private static final int LARGE_FACTOR = 3;

    private static final int SMALL_FACTOR = 7;

    /** A namespace that holds less than the limit divided by this number is within its share. */
    private static final int QUIET_DIVISOR = 16;

    /** The limit of the node: this object, unless it is the view of a further namespace. */
    private final BufferLimit node;

    private final Map<String, BufferLimit> namespaces = new ConcurrentHashMap<>();

    /** The part of the node's total that further namespaces hold. */
    private final AtomicLong ofNamespaces = new AtomicLong();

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
        this.node = this;
    }

    private BufferLimit(BufferLimit node) {
        this.bytesMax = node.bytesMax;
        this.nanoTime = node.nanoTime;
        this.node = node;
    }

    /**
     * See {@link ClientBudget#ofNamespace}. Internal.
     *
     * @hidden
     */
    public BufferLimit ofNamespace(String name) {
        return node.namespaces.computeIfAbsent(name, absent -> new BufferLimit(node));
    }

    /**
     * Opens an empty {@link Share}, which counts the bytes of one connection or call.
     *
     * @param evict called by {@link #evictStalled}, on any thread. It should close the connection if the client has
     *     caused the stall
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
     * Evicts the stalled shares if more than half of the memory is in use, so that clients that stop sending or reading
     * cannot take the memory away from others. Call it about once a second.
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

    private void count(long bytes) {
        total.addAndGet(bytes);
        if (node != this) {
            node.total.addAndGet(bytes);
            node.ofNamespaces.addAndGet(bytes);
        }
    }

    /** Whether this view's namespace holds at least {@code factor} times the free memory. */
    private boolean exceedsFairShare(int factor) {
        if (node.namespaces.isEmpty()) {
            return false;
        }
        long own = total.get() - ofNamespaces.get();
        return own >= bytesMax / QUIET_DIVISOR && own >= factor * (bytesMax - node.total.get());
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
         * Adds bytes that are in memory already to this share, even beyond the limit. A negative number releases bytes.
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
            count(change);

            if (!listed) {
                listed = true;
                node.holders.add(this);
            }
        }

        /** Restarts the share's stall timeout, because its client has begun another request. */
        public void markProgress() {
            progressNanos = nanoTime.getAsLong();
        }

        /**
         * Adds {@code bytes} to this share if the memory limit allows it. Otherwise counts a refusal, and returns
         * false.
         */
        public boolean tryAdd(long bytes) {
            add(bytes);
            if (bytes <= 0 || !isOverLimit()) {
                return true;
            }
            long before = held.getAndAdd(-bytes);
            count(counted(before - bytes) - counted(before));
            countRefusal();
            return false;
        }

        /** Whether the memory is used up, so that this share must not grow. */
        public boolean isOverLimit() {
            long own = held.get();
            boolean isLarge = own > SMALL_BYTES;
            return own >= UNIT_BYTES
                    && (node.total.get() >= bytesMax + (isLarge ? 0 : bytesMax / 2)
                            || exceedsFairShare(isLarge ? LARGE_FACTOR : SMALL_FACTOR));
        }

        /**
         * Whether this share holds more than {@link #SMALL_BYTES}, and all shares together are at least 25 % above the
         * limit. That can happen because {@link #add} never refuses bytes.
         */
        public boolean isFarOverLimit() {
            return held.get() > SMALL_BYTES
                    && node.total.get() >= bytesMax + bytesMax / 4
                    && (node.namespaces.isEmpty() || exceedsFairShare(LARGE_FACTOR));
        }

        /** Counts a request that the caller has refused because of {@link #isOverLimit}. */
        public void countRefusal() {
            node.refused.increment();
        }

        /** Releases all bytes, and ignores later changes. */
        public void close() {
            count(-counted(held.getAndSet(CLOSED)));
            if (listed) {
                node.holders.remove(this);
            }
        }
    }
}
