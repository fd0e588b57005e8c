package io.quorate.server.thread;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs at most a number of its tasks at a time on another executor. Each task queues there again, so several of these
 * on one pool take turns. Thread-safe.
 */
public final class LimitedExecutor implements Executor {
    private final Executor pool;
    private final int runningMax;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int running;

    public LimitedExecutor(Executor pool, int runningMax) {
        this.pool = pool;
        this.runningMax = runningMax;
    }

    @Override
    public void execute(Runnable task) {
        synchronized (this) {
            if (running == runningMax) {
                waiting.add(task);
                return;
            }
            running++;
        }
        try {
            pool.execute(() -> run(task));
        } catch (RejectedExecutionException e) {
            // Another task may have begun to wait for this one.
            passOn();
            throw e;
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } finally {
            passOn();
        }
    }

    /** A pool that was shut down takes no new task, so the waiting ones then run on this thread. */
    private void passOn() {
        for (Runnable next = takeNext(); next != null && !isQueued(next); next = takeNext()) {
            next.run();
        }
    }

    private boolean isQueued(Runnable task) {
        try {
            pool.execute(() -> run(task));
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private synchronized @Nullable Runnable takeNext() {
        Runnable next = waiting.poll();
        running -= next == null ? 1 : 0;
        return next;
    }
}
