package io.quorate.runtime.host;

import io.quorate.api.Burst;
import io.quorate.api.ConsensusError;
import io.quorate.api.SubmitLimits;
import io.quorate.api.support.OverloadDetector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an application's callbacks in order, on a thread of a pool. If one blocks, a further thread
 * takes those behind it. Thread-safe.
 */
final class CallbackLane {

    private static final Logger LOG = LoggerFactory.getLogger(CallbackLane.class);

    /** A thread that gets through fewer in one period of the timer is taken to block in them. */
    private static final int SLOW_CALLBACKS = 50;

    private record Task(Runnable action, long queuedNanos) {}

    private final Executor pool;
    private final Executor timer;
    private final LongSupplier nanoTime;
    private final int threadsMax;

    // The following fields are guarded by this.
    private final Deque<Task> tasks = new ArrayDeque<>(1);
    private final OverloadDetector detector;

    /** The threads that were asked of the pool, and those of them that are in a callback. */
    private int threads;

    private int busyThreads;
    private boolean isWatched;
    private int takenSinceWatch;
    private int queuedAtWatch;

    /**
     * @param timer runs a task after the time from which a callback counts as blocked
     */
    CallbackLane(Executor pool, Executor timer, LongSupplier nanoTime, int threadsMax) {
        this.pool = pool;
        this.timer = timer;
        this.nanoTime = nanoTime;
        this.threadsMax = threadsMax;
        this.detector = new OverloadDetector(SubmitLimits.DEFAULT.timeout(), nanoTime);
    }

    void execute(Runnable action) {
        Task task = new Task(action, nanoTime.getAsLong());
        synchronized (this) {
            tasks.addLast(task);
            if (threads > 0) {
                watch();
                return;
            }
            threads++;
        }
        if (!Burst.atEnd(this::startThread)) {
            startThread();
        }
    }

    /** Why no further call should be made; null while the callbacks keep up. */
    synchronized @Nullable ConsensusError refusal() {
        return detector.admits(tasks.size())
                ? null
                : new ConsensusError.Overloaded(
                        "the queue of callbacks and queries, which do not keep up,", tasks.size());
    }

    private void startThread() {
        pool.execute(this::drain);
    }

    private void drain() {
        for (Task task = take(false); task != null; task = take(true)) {
            Attempt.run(task.action::run, failure -> LOG.error("a callback failed", failure));
        }
    }

    private synchronized @Nullable Task take(boolean wasBusy) {
        Task next = tasks.poll();
        busyThreads += (next == null ? 0 : 1) - (wasBusy ? 1 : 0);
        if (next == null) {
            threads--;
            notifyAll();
        } else {
            takenSinceWatch++;
        }
        return next;
    }

    private void watch() {
        if (!isWatched && !tasks.isEmpty() && threadsMax > 1) {
            isWatched = true;
            takenSinceWatch = 0;
            queuedAtWatch = tasks.size();
            timer.execute(this::onTimer);
        }
    }

    private synchronized void onTimer() {
        isWatched = false;
        long now = nanoTime.getAsLong();
        long waited = tasks.isEmpty() ? 0 : now - tasks.getFirst().queuedNanos;
        if (takenSinceWatch > 0) {
            // The excess cannot be refused, since its commands have run.
            detector.onSucceeded(takenSinceWatch, tasks.size(), waited, now);
        }
        boolean isBlocked = takenSinceWatch < Math.min(queuedAtWatch, SLOW_CALLBACKS * threads);
        if (isBlocked && busyThreads == threads && threads < threadsMax) {
            threads++;
            startThread();
        }
        watch();
    }

    /** Waits until no callback runs or waits, at most until the deadline. */
    synchronized void awaitIdle(long deadlineNanos) throws InterruptedException {
        while (threads > 0 && deadlineNanos - nanoTime.getAsLong() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - nanoTime.getAsLong());
        }
    }
}
