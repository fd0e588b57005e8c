package io.quorate.runtime.host.thread;

import io.quorate.runtime.support.Attempt;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A serial executor on a shared pool. It gives up its thread after each task, so that all lanes of the pool take turns.
 */
public final class SerialLane implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(SerialLane.class);

    private final Executor pool;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>(1);

    /** Whether a task runs, or the pool has been asked to run one. */
    private boolean isScheduled;

    private @Nullable Thread worker;
    private volatile boolean isClosed;

    public SerialLane(Executor pool) {
        this.pool = pool;
    }

    @Override
    public void execute(Runnable task) {
        if (enqueue(task)) {
            pool.execute(this::runNext);
        }
    }

    /** Like {@link #execute}, but on the calling thread if the lane is idle. */
    public void executeHereIfIdle(Runnable task) {
        if (enqueue(task)) {
            runNext();
        }
    }

    /** Queues a task unless the lane is closed, and returns whether the lane was open and idle. */
    private synchronized boolean enqueue(Runnable task) {
        if (isClosed) {
            return false;
        }
        waiting.add(task);
        boolean wasIdle = !isScheduled;
        isScheduled = true;
        return wasIdle;
    }

    private void runNext() {
        Runnable task = begin();
        try {
            if (task != null) {
                runUnlessClosed(task);
            }
        } finally {
            if (end()) {
                pool.execute(this::runNext);
            }
        }
    }

    private synchronized @Nullable Runnable begin() {
        worker = Thread.currentThread();
        return waiting.poll();
    }

    /** Records that the current task has ended, and returns whether more tasks are waiting. */
    private synchronized boolean end() {
        worker = null;
        if (isClosed) {
            notifyAll();
        }
        isScheduled = !waiting.isEmpty();
        return isScheduled;
    }

    /** Runs a task on the calling thread unless the lane is closed, even while another task of the lane is running. */
    public void runUnlessClosed(Runnable task) {
        if (!isClosed) {
            Attempt.run(task::run, failure -> LOG.error("a task failed", failure));
        }
    }

    /** Drops the waiting tasks, and all later ones. */
    public synchronized void close() {
        isClosed = true;
        waiting.clear();
    }

    /** Waits for a task that another thread is running to finish, at most until the deadline. */
    public synchronized void awaitEnd(long deadlineNanos) {
        try {
            while (worker != null && worker != Thread.currentThread()) {
                long left = deadlineNanos - System.nanoTime();
                if (left <= 0) {
                    LOG.warn("{} still runs a task of a closed replica", worker);
                    return;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
