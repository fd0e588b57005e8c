package io.quorate.kv.protocol;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Coalesces the requests of many threads to run one task, typically one that drains a queue. The task runs once for all
 * requests that were made before it started.
 */
public final class SharedTask {

    private final Predicate<Runnable> defer;
    private final Executor executor;
    private final Runnable task;
    private final Runnable dispatchTask = this::dispatch;
    private final Runnable run = this::run;

    /** Whether a run is scheduled and has not started. */
    private final AtomicBoolean requested = new AtomicBoolean();

    /** Creates a task whose wake-ups are never deferred. */
    public SharedTask(Executor executor, Runnable task) {
        this(wake -> false, executor, task);
    }

    /**
     * Creates the task, without scheduling it.
     *
     * @param defer defers the wake-up to the end of a batch of work, and returns true; returns false if there is no
     *     such batch
     * @param executor runs the task; must not throw, even after it has shut down
     * @param task drains the queue
     */
    public SharedTask(Predicate<Runnable> defer, Executor executor, Runnable task) {
        this.defer = defer;
        this.executor = executor;
        this.task = task;
    }

    /** Ensures that the task starts at some time after this call. Thread-safe. */
    public void request() {
        if (!requested.get() && requested.compareAndSet(false, true) && !defer.test(dispatchTask)) {
            dispatch();
        }
    }

    private void dispatch() {
        executor.execute(run);
    }

    private void run() {
        // Reset the flag before running. The task may miss an item that is added while it runs, so
        // that item's request must schedule another run.
        requested.set(false);
        task.run();
    }
}
