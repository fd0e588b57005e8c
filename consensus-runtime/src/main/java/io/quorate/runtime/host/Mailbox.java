package io.quorate.runtime.host;

import io.quorate.api.Burst;
import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The work that waits for the loop lane. Work that arrives during one batch forms the next batch.
 * Its users bound it: they count proposals, reads and messages before they put them in.
 *
 * <p>Invariant: one batch is worked on at a time. A thread that puts in an item while no other
 * thread is working may do the work itself, which avoids handing it to another thread and back. So
 * may a thread that delivers a {@link Burst} of a few items, after the last one.
 *
 * @param <T> an item of work
 */
final class Mailbox<T> {

    /**
     * A longer burst does not wait for its end: the loop lane's own thread begins to work on it.
     */
    private static final int POSTPONED_MAX = 128;

    /** Work does not wait longer than this for the end of a burst once more of it comes. */
    private static final long POSTPONED_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

    /** The time that the threads of a node have to end. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Lanes lanes;
    private final Consumer<List<T>> work;
    private List<T> waiting = new ArrayList<>();
    private List<T> spare = new ArrayList<>();
    private boolean scheduled = true;

    /** Whether the work is scheduled for the end of a burst. */
    private boolean postponed;

    private long postponedAt;
    private boolean closed;

    /** The thread that works on a batch. */
    private @Nullable Thread worker;

    /**
     * @param work takes a batch, on the loop lane
     */
    Mailbox(Lanes lanes, Consumer<List<T>> work) {
        this.lanes = lanes;
        this.work = work;
    }

    /** Work begins, with the items that were put in before. */
    void open() {
        synchronized (this) {
            scheduled = !waiting.isEmpty() && !closed;
            if (!scheduled) {
                return;
            }
        }
        lanes.loop(this::work);
    }

    /** Returns false if the mailbox is closed. */
    boolean put(T item) {
        return put(item, false, true);
    }

    /** As {@link #put}, for work that takes long: the loop lane's own thread does it. */
    boolean putLong(T item) {
        return put(item, false, false);
    }

    /**
     * Puts something in, and lets the calling thread work on it at once if no other works.
     *
     * @return false if the mailbox is closed
     */
    boolean putAndWork(T item) {
        return put(item, true, false);
    }

    private boolean put(T item, boolean here, boolean mayWait) {
        synchronized (this) {
            if (closed) {
                return false;
            }
            waiting.add(item);
            if (scheduled && (!postponed || (mayWait && !hasWaitedEnough()))) {
                return true;
            }
            boolean isFirst = !scheduled;
            scheduled = true;
            postponed = isFirst && mayWait && Burst.atEnd(this::burstEnded);
            if (postponed) {
                postponedAt = lanes.nanoTime();
                return true;
            }
        }
        if (here) {
            lanes.loopHere(this::work);
        } else {
            lanes.loop(this::work);
        }
        return true;
    }

    private boolean hasWaitedEnough() {
        return waiting.size() > POSTPONED_MAX
                || lanes.nanoTime() - postponedAt > POSTPONED_NANOS_MAX;
    }

    private void burstEnded() {
        synchronized (this) {
            if (!postponed) {
                return;
            }
            postponed = false;
        }
        lanes.loopHere(this::work);
    }

    private void work() {
        List<T> batch;
        synchronized (this) {
            // The objects that the loop lane uses have no locks.
            if (worker != null) {
                throw Invariant.violation(
                        Thread.currentThread() + " and " + worker + " work on one mailbox");
            }
            batch = waiting;
            waiting = spare;
            worker = Thread.currentThread();
        }
        work.accept(batch);
        batch.clear();
        synchronized (this) {
            spare = batch;
            worker = null;
            notifyAll();
            scheduled = !waiting.isEmpty() && !closed;
            if (!scheduled) {
                return;
            }
        }
        lanes.loop(this::work);
    }

    /**
     * Takes nothing more, waits for a batch that another thread works on, and returns the items
     * that are left.
     */
    synchronized List<T> close() {
        closed = true;
        awaitWorker();
        List<T> left = waiting;
        waiting = new ArrayList<>();
        return left;
    }

    private void awaitWorker() {
        long deadline = System.nanoTime() + CLOSE_NANOS;
        boolean interrupted = false;
        while (worker != null && worker != Thread.currentThread()) {
            long millis = (deadline - System.nanoTime()) / 1_000_000;
            if (millis <= 0) {
                break;
            }
            try {
                wait(millis);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
