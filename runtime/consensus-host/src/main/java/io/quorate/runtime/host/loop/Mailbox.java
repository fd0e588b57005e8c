package io.quorate.runtime.host.loop;

import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queue of work for the loop lane. Work that arrives during one batch forms the next batch. The queue is unbounded:
 * callers enforce the limits on proposals, reads and messages before they add them.
 *
 * <p>Invariant: only one batch runs at a time. If no batch is running, the thread that adds an item may run the batch
 * itself, which saves two thread hand-offs. A thread that adds items within a {@link Burst} may do so at the end of the
 * burst. Proposals may {@link Linger} before they join a batch.
 *
 * @param <T> an item of work
 */
public final class Mailbox<T> {

    /**
     * If a {@link Burst} adds more items than this, the loop lane's thread starts to process them without waiting for
     * the end of the burst.
     */
    private static final int POSTPONED_MAX = 256;

    /**
     * If the first item has waited this long for the end of a {@link Burst}, adding the next item wakes the loop lane.
     */
    private static final long POSTPONED_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(2);

    /** How long {@link #close} waits for a running batch. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Lanes lanes;
    private final Consumer<List<T>> work;
    private List<T> waiting = new ArrayList<>();
    private List<T> spare = new ArrayList<>();
    private long waitingWeight;
    private boolean scheduled = true;

    private final Linger linger = new Linger();
    private final Runnable nextBatch = this::work;
    private final Runnable atBurstEnd = this::burstEnded;

    /** The proposals that wait for others. Only items of {@link #putAndWork} overtake them. */
    private List<T> lingering = new ArrayList<>();

    private int lingeringWeight;

    /** The thread to the end of whose {@link Burst} the waiting items are deferred, if any. */
    private @Nullable Thread postponedBy;

    private long postponedAt;
    private boolean isOpen;
    private boolean closed;

    /** The thread that is running a batch; null if none is. */
    private @Nullable Thread worker;

    /** @param work processes one batch, on the loop lane */
    public Mailbox(Lanes lanes, Consumer<List<T>> work) {
        this.lanes = lanes;
        this.work = work;
    }

    /** Starts processing, beginning with the items that were added earlier. */
    public void open() {
        synchronized (this) {
            isOpen = true;
            scheduled = !waiting.isEmpty() && !closed;
            if (!scheduled) {
                return;
            }
        }
        lanes.loop(nextBatch);
    }

    /** Adds an item. Returns false if the mailbox is closed. */
    public boolean put(T item) {
        return put(item, 1);
    }

    /** Like {@link #put(Object)}, for an item that counts as {@code weight} items toward {@link #POSTPONED_MAX}. */
    boolean put(T item, int weight) {
        return put(item, weight, false, true);
    }

    /** Like {@link #put(Object, int)}, for commands, which may {@link Linger}. */
    public boolean putProposal(T item, int commands) {
        return tryLinger(item, commands) || put(item, commands);
    }

    /** Like {@link #putLong}, for commands. They never linger, but count as callers coming back. */
    public boolean putLongProposal(T item, int commands) {
        synchronized (this) {
            linger.onCommands(commands, lanes.nanoTime());
        }
        return putLong(item);
    }

    /** See {@link Linger#onResults}. */
    public synchronized void onResults(int count, long tookNanos) {
        linger.onResults(count, tookNanos, lanes.nanoTime());
    }

    private boolean tryLinger(T item, int commands) {
        long nanos;
        List<T> group;
        synchronized (this) {
            nanos = linger.onCommands(commands, lanes.nanoTime());
            if (nanos == 0 || closed) {
                return false;
            }
            group = lingering;
            group.add(item);
            lingeringWeight += commands;
            if (group.size() > 1) {
                return true;
            }
        }
        lanes.loopAfter(nanos, () -> lingerEnded(group));
        return true;
    }

    // A later group may have equal contents.
    @SuppressWarnings("ReferenceEquality")
    private void lingerEnded(List<T> group) {
        synchronized (this) {
            if (group != lingering) {
                return;
            }
            linger.onMiss();
            endLinger();
            if (scheduled) {
                return;
            }
            scheduled = true;
        }
        work();
    }

    private void endLinger() {
        if (!lingering.isEmpty()) {
            waiting.addAll(lingering);
            waitingWeight += lingeringWeight;
            lingering = new ArrayList<>();
            lingeringWeight = 0;
        }
    }

    /** Like {@link #put}, for slow work: the batch always runs on the loop lane's own thread. */
    public boolean putLong(T item) {
        return put(item, 1, false, false);
    }

    /**
     * Adds an item, and runs the batch on the calling thread if no batch is running or scheduled: now, or in the pass
     * at the end of its {@link Burst}.
     *
     * @return false if the mailbox is closed
     */
    public boolean putAndWork(T item) {
        return put(item, 1, true, true);
    }

    private boolean put(T item, int weight, boolean here, boolean mayWait) {
        synchronized (this) {
            if (closed) {
                return false;
            }
            if (!here) {
                endLinger();
            }
            waiting.add(item);
            waitingWeight += weight;
            if (scheduled && postponedBy == null) {
                return true;
            }
            Thread self = Thread.currentThread();
            // Another thread's burst may last long, if it runs the application's code.
            boolean takesOver = !scheduled || (here && postponedBy != self);
            if (!takesOver && mayWait && !hasWaitedEnough()) {
                return true;
            }
            scheduled = true;
            postponedBy = takesOver && mayWait && Burst.atEndInPass(atBurstEnd) ? self : null;
            if (postponedBy != null) {
                postponedAt = lanes.nanoTime();
                return true;
            }
        }
        if (here) {
            lanes.loopHere(nextBatch);
        } else {
            lanes.loop(nextBatch);
        }
        return true;
    }

    private boolean hasWaitedEnough() {
        return waitingWeight > POSTPONED_MAX || lanes.nanoTime() - postponedAt > POSTPONED_NANOS_MAX;
    }

    private void burstEnded() {
        synchronized (this) {
            if (postponedBy == null) {
                return;
            }
            postponedBy = null;
        }
        lanes.loopHere(nextBatch);
    }

    private void work() {
        List<T> batch;
        synchronized (this) {
            if (closed) {
                return;
            }
            // The core and the host's tables have no locks, so two batches must never overlap.
            if (worker != null) {
                throw Invariant.violation(Thread.currentThread() + " and " + worker + " work on one mailbox");
            }
            batch = waiting;
            waiting = spare;
            waitingWeight = 0;
            worker = Thread.currentThread();
        }
        work.accept(batch);
        batch.clear();
        synchronized (this) {
            spare = batch;
            worker = null;
            if (closed) {
                notifyAll();
            }
            scheduled = !waiting.isEmpty() && !closed;
            if (!scheduled) {
                return;
            }
        }
        lanes.loop(nextBatch);
    }

    /**
     * Rejects new items and batches, waits for a batch that another thread is running, and returns the unprocessed
     * items.
     */
    public synchronized List<T> close() {
        closed = true;
        awaitWorker();
        endLinger();
        List<T> left = waiting;
        waiting = new ArrayList<>();
        return left;
    }

    /**
     * Runs a short task that only reads what batches change, on any thread, unless a batch is running. Until
     * {@link #open}, the thread that starts the replica makes such changes.
     *
     * @return whether it has run
     */
    public synchronized boolean readIfIdle(Runnable task) {
        boolean isIdle = isOpen && worker == null && !closed;
        if (isIdle) {
            task.run();
        }
        return isIdle;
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
