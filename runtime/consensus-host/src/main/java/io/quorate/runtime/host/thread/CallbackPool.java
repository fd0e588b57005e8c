package io.quorate.runtime.host.thread;

import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * The threads for the callbacks of one replica, or of all those of a node. It has none until the first callback.
 * Thread-safe. Internal.
 *
 * @hidden
 */
public final class CallbackPool implements AutoCloseable {

    /** The replicas have already waited for their callbacks, so only one that hangs takes this. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    private static final long CLOSED_IDLE_MILLIS = 20;

    private final ThreadSet workerThreads = new ThreadSet();
    private final ThreadSet timerThread = new ThreadSet();

    /** The lanes bound the threads. A bound here could leave none for an awaited result. */
    private final WorkerPool workers =
            new WorkerPool(Integer.MAX_VALUE, Duration.ofSeconds(1), workerThreads.factory("replica-callbacks"));

    private final ScheduledThreadPoolExecutor timer = timerThread.newTimer("replica-timer");

    private final BiConsumer<Duration, Runnable> watchdog;
    private final PassQueue passes;
    private final PassQueue remotePasses;

    public CallbackPool() {
        CoarseTimer coarse = new CoarseTimer(timer);
        this.watchdog = (delay, task) -> coarse.schedule(delay.toNanos(), task);
        this.passes = coarse.passesOn(workers);
        this.remotePasses = coarse.passesOn(workers);
    }

    /** Creates a pool whose groups' callbacks run on other threads, such as simulated ones. */
    public CallbackPool(PassQueue passes, BiConsumer<Duration, Runnable> watchdog) {
        this.watchdog = watchdog;
        this.passes = passes;
        this.remotePasses = passes;
    }

    /** An executor for one of many groups, whose short callbacks share a thread with the others'. */
    public Executor newLaneOfGroup() {
        return passes.newLane();
    }

    /** As {@link #newLaneOfGroup}, for remote callers' queries, which share no thread with those. */
    public Executor newRemoteLaneOfGroup() {
        return remotePasses.newLane();
    }

    /** As {@link #schedule}, for a task that may be a little late, and is never cancelled. */
    public void watchAfter(Duration delay, Runnable task) {
        watchdog.accept(delay, task);
    }

    public void execute(Runnable task) {
        workers.execute(task);
    }

    /** Runs a task that does not block, after a delay. */
    public Future<?> schedule(Duration delay, Runnable task) {
        return timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Ends the threads. A later callback, as of a call at the closed replica, gets a thread that ends with it. While a
     * callback still runs, the timer must watch those behind it, and ends by itself.
     */
    @Override
    public void close() {
        workers.endIdleThreads();
        if (!workerThreads.containsCurrent() && workerThreads.awaitExit(CLOSE_TIMEOUT)) {
            timerThread.stop(CLOSE_TIMEOUT, timer);
        } else {
            timer.setKeepAliveTime(CLOSED_IDLE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
