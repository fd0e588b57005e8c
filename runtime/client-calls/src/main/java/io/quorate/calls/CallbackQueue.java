package io.quorate.calls;

import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks that may block, such as the callbacks of completed calls, off the event loop. One worker thread runs all
 * tasks in order. If a task blocks, a new worker takes over the tasks behind it.
 *
 * <p>A task can defer follow-up work with {@link #afterwards}, such as flushing the calls that it made. That work then
 * runs once for many tasks.
 */
public final class CallbackQueue {

    /** A task that runs longer than this counts as blocked. */
    private static final long BLOCKED_AFTER_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    /** The time between two checks for a blocked worker. */
    public static final long CHECK_DELAY_NANOS = 2 * BLOCKED_AFTER_NANOS;

    /** Deferred work runs after at most this many consecutive tasks. */
    private static final int CONSECUTIVE_TASKS_MAX = 128;

    /** It also runs once consecutive tasks have taken this long. */
    private static final long CONSECUTIVE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** The work that waits for the queued tasks. */
    private final Queue<Runnable> afterwards = new ConcurrentLinkedQueue<>();

    /** The active worker; null if there are no tasks. */
    private final AtomicReference<@Nullable Worker> current = new AtomicReference<>();

    private final AtomicBoolean checkScheduled = new AtomicBoolean();

    private final LongSupplier nanoTime;
    private final Executor threads;
    private final Executor checkTimer;

    /**
     * @param threads runs each worker on a {@link CallbackThread}
     * @param checkTimer runs the check for a blocked worker after {@link #CHECK_DELAY_NANOS}
     */
    public CallbackQueue(LongSupplier nanoTime, Executor threads, Executor checkTimer) {
        this.nanoTime = nanoTime;
        this.threads = threads;
        this.checkTimer = checkTimer;
    }

    /** Adds a task, to be run after the next {@link #wake}. */
    public void add(Runnable task) {
        tasks.add(task);
    }

    /**
     * Defers work of the current task until the queue is empty, or until a bounded number of further tasks have run.
     *
     * @return false if this thread is not running a task, or no other task is queued; the caller must then run the work
     *     itself
     */
    public static boolean afterwards(Runnable deferred) {
        CallbackQueue own = Thread.currentThread() instanceof CallbackThread thread ? thread.runs : null;
        return own != null && own.afterQueuedTasks(deferred);
    }

    /**
     * As {@link #afterwards}, for any thread, and for the tasks of this queue.
     *
     * @return false unless a worker has further tasks; the caller must then run the work itself
     */
    public boolean afterQueuedTasks(Runnable deferred) {
        if (current.get() == null || tasks.isEmpty()) {
            return false;
        }
        afterwards.add(deferred);
        if (current.get() == null) {
            // The worker has ended meanwhile.
            wake();
        } else {
            scheduleCheck();
        }
        return true;
    }

    /** Starts a worker for the queued tasks, unless one is making progress. */
    public void wake() {
        // Count the queued tasks first, because a new worker would take one off the queue at once.
        boolean several = hasSeveral();
        Worker worker = current.get();
        boolean started = (worker == null || worker.isBlocked()) && replace(worker);
        if (!started || several) {
            scheduleCheck();
        }
    }

    private boolean replace(@Nullable Worker worker) {
        Worker next = new Worker();
        boolean started = current.compareAndSet(worker, next) || (worker != null && current.compareAndSet(null, next));
        return started && start(next);
    }

    /** Returns false if the process can have no further thread now; the next check tries again. */
    private boolean start(Worker worker) {
        try {
            threads.execute(worker);
            return true;
        } catch (OutOfMemoryError noThread) {
            current.compareAndSet(worker, null);
            return false;
        }
    }

    private boolean hasSeveral() {
        Iterator<Runnable> waiting = tasks.iterator();
        if (waiting.hasNext()) {
            waiting.next();
        }
        return waiting.hasNext() || !afterwards.isEmpty();
    }

    /** Schedules a check for a blocked worker, if tasks are queued behind the current one. */
    private void scheduleCheck() {
        if (!isEmpty() && checkScheduled.compareAndSet(false, true)) {
            try {
                checkTimer.execute(this::checkWorker);
            } catch (OutOfMemoryError noThread) {
                // The next wake tries again.
                checkScheduled.set(false);
            }
        }
    }

    private boolean isEmpty() {
        return tasks.isEmpty() && afterwards.isEmpty();
    }

    private void checkWorker() {
        checkScheduled.set(false);
        if (!isEmpty()) {
            wake();
        }
    }

    /** A daemon thread for workers. */
    public static final class CallbackThread extends Thread {

        /** The queue whose tasks this thread is running; null while it is idle. */
        private @Nullable CallbackQueue runs;

        public CallbackThread(Runnable work, String name) {
            super(work, name);
            setDaemon(true);
        }
    }

    private final class Worker implements Runnable {

        /** Whether the worker has started. A worker that is still waiting for its thread does not count as blocked. */
        private volatile boolean runs;

        /** When the current task started. */
        private volatile long taskStartNanos;

        /**
         * The number of tasks since deferred work last ran. It starts at the maximum, so that a new worker runs
         * deferred work first: the previous worker's blocked task may be waiting for that work.
         */
        private int consecutiveTasks = CONSECUTIVE_TASKS_MAX;

        private long consecutiveSinceNanos;

        boolean isBlocked() {
            return runs && nanoTime.getAsLong() - taskStartNanos > BLOCKED_AFTER_NANOS;
        }

        @Override
        public void run() {
            CallbackThread thread = (CallbackThread) Thread.currentThread();
            thread.runs = CallbackQueue.this;
            taskStartNanos = nanoTime.getAsLong();
            runs = true;
            try {
                runAll();
            } finally {
                thread.runs = null;
            }
        }

        private void runAll() {
            while (current.get() == this) {
                Runnable task = next();
                if (task != null) {
                    taskStartNanos = nanoTime.getAsLong();
                    task.run();
                } else if (current.compareAndSet(this, null)
                        // If a task was added while this worker still looked active, become the
                        // active worker again.
                        && (isEmpty() || !current.compareAndSet(null, this))) {
                    return;
                }
            }
        }

        private @Nullable Runnable next() {
            boolean isDeferredDue = consecutiveTasks == CONSECUTIVE_TASKS_MAX
                    || taskStartNanos - consecutiveSinceNanos >= CONSECUTIVE_NANOS_MAX;
            Runnable task = isDeferredDue ? null : tasks.poll();
            if (task != null) {
                consecutiveTasks++;
                return task;
            }
            Runnable deferred = afterwards.poll();
            if (deferred != null) {
                return deferred;
            }
            consecutiveTasks = 0;
            consecutiveSinceNanos = taskStartNanos;
            return tasks.poll();
        }
    }
}
