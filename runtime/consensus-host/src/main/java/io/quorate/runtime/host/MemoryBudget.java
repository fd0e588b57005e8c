package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit on the memory of requests, shared by all groups of a node. Each queue of requests accounts for its memory in
 * a {@link Share}, which may grow only while it is smaller than the memory that is still free. So one share takes at
 * most half, {@code n} busy shares take equal parts, and some memory is always left for a new share. Thread-safe.
 */
public final class MemoryBudget {

    /** The memory that a request takes besides its command. */
    public static final int OVERHEAD_BYTES = 256;

    /**
     * The byte count that marks a {@link Share} as closed: so negative that later additions cannot make it positive.
     */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    private final long bytesMax;
    private final AtomicLong used = new AtomicLong();

    /** Creates a budget. With {@link Long#MAX_VALUE}, it is unlimited and does not track usage. */
    public MemoryBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Opens an empty share. */
    public Share open() {
        return new Share();
    }

    /** The bytes that all shares hold. */
    public long usedBytes() {
        return used.get();
    }

    /** The size of the largest command that the node's own limits can allow. */
    private long commandBytesMax() {
        return bytesMax / 4;
    }

    /**
     * A larger command, which a peer has admitted, counts as one of {@link #commandBytesMax}. Otherwise it might never
     * fit, or would leave nothing for all other shares.
     */
    private long charge(int requests, long commandBytes) {
        return (long) OVERHEAD_BYTES * requests
                + (requests == 1 ? Math.min(commandBytes, commandBytesMax()) : commandBytes);
    }

    /** The part of the budget that the requests of one queue use. */
    public final class Share {
        private final AtomicLong own = new AtomicLong();

        private Share() {}

        /** Counts a request with a command of this size, if it fits. */
        public boolean tryAdd(int commandBytes) {
            return tryAdd(1, commandBytes);
        }

        /**
         * Counts a peer's message or command if it fits. One that is larger than this node's own commands can be is
         * admitted only to a share that holds little else.
         */
        boolean tryAddFromPeer(int bytes) {
            return (bytes <= commandBytesMax() || own.get() < commandBytesMax()) && tryAdd(bytes);
        }

        /** Counts several requests whose commands have this total size, if all fit. */
        boolean tryAdd(int requests, long commandBytes) {
            if (bytesMax == Long.MAX_VALUE) {
                return true;
            }
            long bytes = charge(requests, commandBytes);
            long before;
            do {
                before = used.get();
                if (Math.max(0, own.get()) + bytes > bytesMax - before) {
                    return false;
                }
            } while (!used.compareAndSet(before, before + bytes));
            if (own.addAndGet(bytes) < 0) {
                used.addAndGet(-bytes);
            }
            return true;
        }

        /** Stops counting a request. */
        public void remove(int commandBytes) {
            remove(1, commandBytes);
        }

        void remove(int requests, long commandBytes) {
            if (bytesMax != Long.MAX_VALUE) {
                change(-charge(requests, commandBytes));
            }
        }

        private void change(long bytes) {
            if (own.addAndGet(bytes) >= 0) {
                used.addAndGet(bytes);
            }
        }

        /** The error for a request that does not fit. */
        public ConsensusError overloaded() {
            return new ConsensusError.Overloaded("this group's share of the node's memory for requests", bytesMax);
        }

        /** Stops counting all requests, and ignores later changes. */
        public void close() {
            used.addAndGet(-Math.max(0, own.getAndSet(CLOSED)));
        }
    }
}
