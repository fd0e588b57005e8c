package io.quorate.server.thread;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An asynchronous task that decides when it runs next, and that any thread can wake earlier.
 *
 * <p>Invariant: at most one run is in flight, and a wake-up during a run is not lost.
 */
public final class RecurringTask {
    private static final Logger LOG = LoggerFactory.getLogger(RecurringTask.class);

    /** The delay of a task that runs again only when it is woken. */
    public static final long IDLE = Long.MAX_VALUE;

    private final Scheduler scheduler;
    private final long retryMillis;
    private final Supplier<CompletionStage<Long>> step;

    /** Raised at each reschedule, so that stale timers do nothing. */
    private long timerId;

    private OptionalLong dueNanos = OptionalLong.empty();
    private boolean running;
    private boolean wokenWhileRunning;

    /**
     * Creates an idle task.
     *
     * @param retryMillis the delay after a failed run
     * @param step one run; completes with the milliseconds until the next, or with {@link #IDLE}
     */
    public RecurringTask(Scheduler scheduler, long retryMillis, Supplier<CompletionStage<Long>> step) {
        this.scheduler = scheduler;
        this.retryMillis = retryMillis;
        this.step = step;
    }

    /**
     * The value for a run to return if it has finished synchronously, and the task should run again after this delay.
     */
    public static CompletionStage<Long> againAfter(long delayMillis) {
        return CompletableFuture.completedFuture(delayMillis);
    }

    /** Schedules a run after this delay, unless one is due earlier. */
    public synchronized void runWithin(long delayMillis) {
        if (delayMillis == IDLE) {
            return;
        }
        long due = scheduler.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
        if (dueNanos.isEmpty() || due - dueNanos.getAsLong() < 0) {
            dueNanos = OptionalLong.of(due);
            long id = ++timerId;
            scheduler.after(delayMillis, () -> run(id));
        }
    }

    private void run(long id) {
        if (begin(id)) {
            CompletableFuture.completedFuture(step).thenCompose(Supplier::get).whenComplete(this::finish);
        }
    }

    private synchronized boolean begin(long id) {
        if (id != timerId) {
            return false;
        }
        dueNanos = OptionalLong.empty();
        wokenWhileRunning = running;
        running = true;
        return !wokenWhileRunning;
    }

    private synchronized void finish(@Nullable Long delayMillis, @Nullable Throwable failure) {
        running = false;
        if (delayMillis == null) {
            // The usual cause is a change of leader, during which proposals are refused.
            LOG.debug("a background task failed, and is retried", failure);
            runWithin(retryMillis);
        } else {
            runWithin(wokenWhileRunning ? 0 : delayMillis);
        }
    }
}
