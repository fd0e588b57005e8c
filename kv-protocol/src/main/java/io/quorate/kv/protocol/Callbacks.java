package io.quorate.kv.protocol;

import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks that may block, such as callbacks for answers. One thread runs all tasks in order. If
 * a task blocks, another thread continues with the tasks behind it.
 *
 * <p>Callbacks can postpone follow-up work, such as sending the calls that they make, with {@link
 * #afterwards}: it is then done once for many callbacks.
 */
public final class Callbacks {

    private static final long PATIENCE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

    /** After this number of successive tasks, their follow-up work runs. */
    private static final int IN_A_ROW_MAX = 64;

    private static final ExecutorService THREADS =
            Executors.newCachedThreadPool(CallbackThread::new);

    /** Outlives every connection: tasks may wait for each other when the last one has ended. */
    private static final Executor SOON =
            CompletableFuture.delayedExecutor(
                    2 * PATIENCE_NANOS, TimeUnit.NANOSECONDS, Runnable::run);

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** The follow-up work of tasks. */
    private final Queue<Runnable> afterwards = new ConcurrentLinkedQueue<>();

    /** The worker that takes tasks; null if there are no tasks. */
    private final AtomicReference<@Nullable Worker> current = new AtomicReference<>();

    private final AtomicBoolean watches = new AtomicBoolean();

    private final LongSupplier nanoTime;

    /** Creates it without tasks. */
    public Callbacks() {
        this(System::nanoTime);
    }

    Callbacks(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Adds a task, to be run after the next {@link #wake}. */
    public void add(Runnable task) {
        tasks.add(task);
    }

    /**
     * Runs follow-up work of the present task after the tasks that wait behind it, but without much
     * delay.
     *
     * @return false if this thread runs no task, or no task waits; {@code rest} is then not run
     */
    public static boolean afterwards(Runnable rest) {
        Callbacks own =
                Thread.currentThread() instanceof CallbackThread thread ? thread.runs : null;
        if (own == null || own.tasks.isEmpty()) {
            return false;
        }
        own.afterwards.add(rest);
        own.watch();
        return true;
    }

    /** Makes sure that a thread runs the added tasks. */
    public void wake() {
        // Before a new worker takes the first one.
        boolean several = hasSeveral();
        Worker worker = current.get();
        boolean begins = (worker == null || worker.isStuck()) && replace(worker);
        if (!begins || several) {
            watch();
        }
    }

    private boolean replace(@Nullable Worker worker) {
        Worker next = new Worker();
        boolean begins =
                current.compareAndSet(worker, next)
                        || (worker != null && current.compareAndSet(null, next));
        if (begins) {
            THREADS.execute(next);
        }
        return begins;
    }

    private boolean hasSeveral() {
        Iterator<Runnable> waiting = tasks.iterator();
        if (waiting.hasNext()) {
            waiting.next();
        }
        return waiting.hasNext() || !afterwards.isEmpty();
    }

    /** Watches the worker while tasks wait behind its present one. */
    private void watch() {
        if (!isEmpty() && watches.compareAndSet(false, true)) {
            SOON.execute(this::look);
        }
    }

    private boolean isEmpty() {
        return tasks.isEmpty() && afterwards.isEmpty();
    }

    private void look() {
        watches.set(false);
        if (!isEmpty()) {
            wake();
        }
    }

    private static final class CallbackThread extends Thread {

        /** Whose tasks it runs; null while it runs none. */
        private @Nullable Callbacks runs;

        CallbackThread(Runnable work) {
            super(work, "kv-client-callbacks");
            setDaemon(true);
        }
    }

    private final class Worker implements Runnable {

        /** Whether it has a thread already. A worker that waits for its thread is not replaced. */
        private volatile boolean runs;

        /** When its task began. */
        private volatile long begun;

        /**
         * The number of tasks since the last follow-up work. A new worker begins with follow-up
         * work: the blocked task of the previous worker may wait for it.
         */
        private int inARow = IN_A_ROW_MAX;

        boolean isStuck() {
            return runs && nanoTime.getAsLong() - begun > PATIENCE_NANOS;
        }

        @Override
        public void run() {
            CallbackThread thread = (CallbackThread) Thread.currentThread();
            thread.runs = Callbacks.this;
            begun = nanoTime.getAsLong();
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
                    begun = nanoTime.getAsLong();
                    task.run();
                } else if (current.compareAndSet(this, null)
                        // A task may have come while this worker still seemed to take it.
                        && (isEmpty() || !current.compareAndSet(null, this))) {
                    return;
                }
            }
        }

        private @Nullable Runnable next() {
            Runnable task = inARow < IN_A_ROW_MAX ? tasks.poll() : null;
            if (task != null) {
                inARow++;
                return task;
            }
            inARow = 0;
            Runnable rest = afterwards.poll();
            return rest == null ? tasks.poll() : rest;
        }
    }
}
