package io.quorate.kv.protocol;

import io.quorate.calls.CallbackQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Runs tasks that may block, such as the callbacks of completed calls, off the event loop. One worker thread runs all
 * tasks in order. If a task blocks, a new worker takes over the tasks behind it.
 *
 * <p>A task can defer follow-up work with {@link #afterwards}, such as flushing the calls that it made. That work then
 * runs once for many tasks.
 */
public final class Callbacks {

    private static final ExecutorService THREADS = Executors.newCachedThreadPool(Callbacks::newThread);

    /**
     * Schedules the check for a blocked worker thread. It is not an event loop, because a task may block on a later
     * task even after the last connection has closed. Nor is it the JDK's shared timer, on which an application may
     * wait for a call that needs this check.
     */
    private static final Executor CHECK_TIMER = newCheckTimer();

    private final CallbackQueue queue;

    /** Creates an empty queue of tasks. */
    public Callbacks() {
        this(System::nanoTime);
    }

    Callbacks(LongSupplier nanoTime) {
        this(nanoTime, THREADS, CHECK_TIMER);
    }

    Callbacks(LongSupplier nanoTime, Executor threads, Executor checkTimer) {
        this.queue = new CallbackQueue(nanoTime, threads, checkTimer);
    }

    static Thread newThread(Runnable work) {
        return new CallbackQueue.CallbackThread(work, "kv-client-callbacks");
    }

    private static Executor newCheckTimer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, Callbacks::newThread);
        timer.setKeepAliveTime(1, TimeUnit.MINUTES);
        timer.allowCoreThreadTimeOut(true);
        return check -> timer.schedule(check, CallbackQueue.CHECK_DELAY_NANOS, TimeUnit.NANOSECONDS);
    }

    /** Adds a task, to be run after the next {@link #wake}. */
    public void add(Runnable task) {
        queue.add(task);
    }

    /**
     * Defers work of the current task until the queue is empty, or until a bounded number of further tasks have run.
     *
     * @return false if this thread is not running a task, or no other task is queued; the caller must then run the work
     *     itself
     */
    public static boolean afterwards(Runnable deferred) {
        return CallbackQueue.afterwards(deferred);
    }

    boolean afterQueuedTasks(Runnable deferred) {
        return queue.afterQueuedTasks(deferred);
    }

    /** Starts a worker for the queued tasks, unless one is making progress. */
    public void wake() {
        queue.wake();
    }
}
