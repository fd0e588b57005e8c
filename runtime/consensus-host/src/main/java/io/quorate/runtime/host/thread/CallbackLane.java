package io.quorate.runtime.host.thread;

import io.quorate.api.ConsensusError;
import io.quorate.api.SubmitLimits;
import io.quorate.api.internal.FutureFailure;
import io.quorate.api.internal.OverloadDetector;
import io.quorate.runtime.support.Attempt;
import io.quorate.support.Burst;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an application's callbacks in order, on a thread of a pool. If one blocks, a further thread takes those behind
 * it. Thread-safe.
 *
 * <p>Callbacks that wait together run in one {@link Burst}, so that the calls they make are sent together. The timer
 * ends a burst that blocks, and none begins for a while after that.
 */
public final class CallbackLane {

    private static final Logger LOG = LoggerFactory.getLogger(CallbackLane.class);

    /** A thread that gets through fewer in one period of the timer is taken to block in them. */
    private static final int SLOW_CALLBACKS = 50;

    private static final int BURST_CALLBACKS_MAX = 256;
    private static final long BURST_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long BURST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Task(Runnable action, long queuedNanos) {}

    /** Whether tasks have waited for a whole period of the timer. */
    private volatile boolean isBehind;

    private final Executor pool;
    private final Executor timer;
    private final LongSupplier nanoTime;
    private final int threadsMax;

    // The following fields are guarded by this.
    private final Deque<Task> tasks = new ArrayDeque<>(1);
    private final OverloadDetector detector;

    /** The threads that were asked of the pool, and those of them that have started. */
    private int threads;

    private int startedThreads;
    private boolean isWatched;
    private int takenSinceWatch;
    private int queuedAtWatch;

    /** The time, which tasks share while others wait: the timer then keeps it within a period. */
    private long recentNanos;

    /** Ends the burst that is open; null if none is. */
    private @Nullable Runnable burstEnd;

    /** When that burst has begun, or from when on the next one may. */
    private long burstNanos;

    /** @param timer runs a task after the time from which a callback counts as blocked */
    public CallbackLane(Executor pool, Executor timer, LongSupplier nanoTime, int threadsMax) {
        this.pool = pool;
        this.timer = timer;
        this.nanoTime = nanoTime;
        this.threadsMax = threadsMax;
        this.burstNanos = nanoTime.getAsLong();
        this.detector = OverloadDetector.withoutPatience(SubmitLimits.DEFAULT.timeout(), nanoTime);
    }

    public void execute(Runnable action) {
        synchronized (this) {
            if (tasks.isEmpty()) {
                recentNanos = nanoTime.getAsLong();
            }
            tasks.addLast(new Task(action, recentNanos));
            if (threads > 0) {
                watch();
                return;
            }
            threads++;
        }
        if (!Burst.atEndInPass(this::startThread)) {
            startThread();
        }
    }

    /** Why no further call should be made; null while the callbacks keep up. */
    public @Nullable ConsensusError refusal() {
        return isBehind ? refusalWhileBehind() : null;
    }

    public boolean isBehind() {
        return isBehind;
    }

    private synchronized @Nullable ConsensusError refusalWhileBehind() {
        return detector.admits(tasks.size())
                ? null
                : new ConsensusError.Overloaded(
                        "the queue of callbacks and queries, which do not keep up,", tasks.size());
    }

    private void startThread() {
        pool.execute(this::drain);
    }

    private void drain() {
        synchronized (this) {
            startedThreads++;
        }
        if (Burst.isOpen()) {
            // This is a pass over many groups, which has a watchdog of its own.
            runCallbacks();
        }
        while (isNeeded()) {
            Burst.runEndable(this::runSome);
        }
    }

    private synchronized boolean isNeeded() {
        if (tasks.isEmpty()) {
            threads--;
            startedThreads--;
            notifyAll();
        }
        return !tasks.isEmpty();
    }

    private void runSome(Runnable end) {
        if (!watchBurst(end)) {
            end.run();
        }
        runCallbacks();
        synchronized (this) {
            if (end.equals(burstEnd)) {
                burstEnd = null;
            }
        }
    }

    private void runCallbacks() {
        for (int i = 0; i < BURST_CALLBACKS_MAX; i++) {
            Task task = take();
            if (task == null) {
                break;
            }
            Attempt.run(task.action::run, failure -> LOG.error("a callback failed", FutureFailure.of(failure)));
        }
    }

    /** Returns whether a burst is worth having, and the timer watches it. */
    private synchronized boolean watchBurst(Runnable end) {
        long now = nanoTime.getAsLong();
        if (tasks.size() < 2 || threadsMax == 1 || burstEnd != null || now - burstNanos < 0) {
            return false;
        }
        burstEnd = end;
        burstNanos = now;
        watch();
        return true;
    }

    private synchronized @Nullable Task take() {
        takenSinceWatch += tasks.isEmpty() ? 0 : 1;
        return tasks.poll();
    }

    private void watch() {
        if (!isWatched && (!tasks.isEmpty() || burstEnd != null) && threadsMax > 1) {
            isWatched = true;
            takenSinceWatch = 0;
            queuedAtWatch = tasks.size();
            timer.execute(this::onTimer);
        }
    }

    private synchronized void onTimer() {
        isWatched = false;
        long now = nanoTime.getAsLong();
        recentNanos = now;
        if (burstEnd != null && now - burstNanos > BURST_NANOS_MAX) {
            pool.execute(burstEnd);
            burstEnd = null;
            burstNanos = now + BURST_PAUSE_NANOS;
        }
        long waited = tasks.isEmpty() ? 0 : now - tasks.getFirst().queuedNanos;
        if (takenSinceWatch > 0) {
            // The excess cannot be refused, since its commands have run.
            detector.onSucceeded(takenSinceWatch, tasks.size(), waited, now);
        }
        isBehind = takenSinceWatch < queuedAtWatch;
        boolean isBlocked = isBehind && takenSinceWatch < SLOW_CALLBACKS * threads;
        if (isBlocked && startedThreads == threads && threads < threadsMax) {
            threads++;
            startThread();
        }
        watch();
    }

    /** Waits until no callback runs or waits, at most until the deadline. */
    public synchronized void awaitIdle(long deadlineNanos) throws InterruptedException {
        while (threads > 0 && deadlineNanos - nanoTime.getAsLong() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - nanoTime.getAsLong());
        }
    }
}
