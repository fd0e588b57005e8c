package io.quorate.kv.protocol;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One timer for the deadlines of many calls, most of which complete in time. It runs a task at the earliest deadline;
 * the task must then register the remaining deadlines again with {@link #by}. Only the timer's own thread may use it.
 */
public final class SharedTimer {

    private final ScheduledExecutorService timer;
    private final Runnable task;
    private @Nullable ScheduledFuture<?> next;
    private long nextNanos;

    /** Creates a timer with no deadline. */
    public SharedTimer(ScheduledExecutorService timer, Runnable task) {
        this.timer = timer;
        this.task = task;
    }

    /**
     * Ensures that the task runs no later than a deadline.
     *
     * @param deadlineNanos by {@link System#nanoTime}
     */
    public void by(long deadlineNanos) {
        if (next != null && deadlineNanos - nextNanos >= 0) {
            return;
        }
        cancel();
        nextNanos = deadlineNanos;
        long delay = Math.max(0, deadlineNanos - System.nanoTime());
        try {
            next = timer.schedule(this::run, delay, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            // The executor's owner is shutting down, and itself fails the calls that are still
            // open.
            next = null;
        }
    }

    private void run() {
        next = null;
        task.run();
    }

    /** Clears all deadlines. */
    public void cancel() {
        if (next != null) {
            next.cancel(false);
            next = null;
        }
    }
}
