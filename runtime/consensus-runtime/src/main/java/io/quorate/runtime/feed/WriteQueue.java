package io.quorate.runtime.feed;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The blocks between the apply thread and the feed's disk. Thread-safe.
 *
 * <p>While the node's queues are full, the apply thread waits for the writer, but only briefly, and only once until the
 * writer comes back. Then blocks are dropped, which leaves a gap.
 */
final class WriteQueue {
    static final long NO_CUT = Long.MAX_VALUE;

    /** How long a feed's disk may hold up the group. */
    static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The work of the writer.
     *
     * @param cut the index after which stored events must be forgotten first
     * @param reached the index that the blocks would reach if none was ever dropped
     */
    record Work(long cut, List<Block> blocks, long reached, long heapBytes) {}

    private final FeedSpace space;
    private final boolean mayWait;
    private List<Block> blocks = new ArrayList<>();
    private long heapBytes;
    private long cut = NO_CUT;
    private long reached;
    private boolean isStalled;
    private boolean isSkipping;

    WriteQueue(FeedSpace space, boolean mayWait) {
        this.space = space;
        this.mayWait = mayWait;
    }

    /** Queues a block, unless it must be dropped. Returns the heap that the queue then holds. */
    synchronized long add(Block block) {
        long deadline = mayWait && isFull() && !isStalled ? System.nanoTime() + WAIT_NANOS : 0;
        try {
            while (mayWait && isFull() && !isStalled) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
                isStalled = isFull() && deadline - System.nanoTime() <= 0;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        reached = block.to();
        if (!isFull()) {
            long bytes = Block.BYTES_MIN;
            for (Entry entry : block.entries()) {
                bytes += entry.heapBytes();
            }
            blocks.add(block);
            heapBytes += bytes;
            space.addQueued(bytes);
        } else {
            isSkipping = true;
        }
        return heapBytes;
    }

    /** An empty queue takes one block, so no feed waits for the others. */
    private boolean isFull() {
        return !blocks.isEmpty() && space.isQueueFull();
    }

    synchronized boolean isStalled() {
        return isStalled;
    }

    synchronized void onStalled() {
        isStalled = true;
    }

    /** Withdraws all events after an index at which a block ends, also those that are written. */
    synchronized void cutAfter(long index) {
        blocks.removeIf(block -> block.to() > index);
        cut = Math.min(cut, index);
        reached = Math.min(reached, index);
    }

    /** The state has come to an index without its events. */
    synchronized void skipTo(long index) {
        reached = index;
        isSkipping = true;
    }

    /** Whether the next work leaves out events. */
    synchronized boolean isSkipping() {
        return isSkipping;
    }

    /** Pass the result to {@link #release}. */
    synchronized Work take() {
        Work work = new Work(cut, blocks, reached, heapBytes);
        cut = NO_CUT;
        blocks = new ArrayList<>();
        heapBytes = 0;
        isStalled = false;
        isSkipping = false;
        notifyAll();
        return work;
    }

    synchronized void release(Work done) {
        space.addQueued(-done.heapBytes);
        notifyAll();
    }
}
