package io.quorate.support;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A task that any thread may request, and that waits in its executor at most once. Internal.
 *
 * <p>Invariant: after each request, a run of the task begins, unless the executor has stopped.
 *
 * @hidden
 */
public final class QueuedOnce {

    private final Executor executor;
    private final Runnable task;
    private final AtomicBoolean isQueued = new AtomicBoolean();

    public QueuedOnce(Executor executor, Runnable task) {
        this.executor = executor;
        this.task = task;
    }

    /** Queues the task unless it is queued already. A request while it runs queues it again. */
    public void request() {
        if (!isQueued.get() && isQueued.compareAndSet(false, true)) {
            executor.execute(this::run);
        }
    }

    private void run() {
        isQueued.set(false);
        task.run();
    }
}
