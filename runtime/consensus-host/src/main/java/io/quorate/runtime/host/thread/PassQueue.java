package io.quorate.runtime.host.thread;

import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the short tasks of many groups' lanes on one thread of a pool, in passes. A pass is one {@link Burst}, so what
 * its tasks send and wake is sent and woken together. Thread-safe.
 *
 * <p>A task may turn out to be slow, or to block. A watchdog then ends the burst, and gives the waiting tasks another
 * thread. For a while after that, the slow lane's tasks go to the pool one by one, and run in parallel.
 *
 * <p>Invariant: a slow task holds up the others for at most two periods of the watchdog, if the pool has a free thread.
 */
public final class PassQueue {

    /** The period of the watchdog. */
    public static final Duration WATCH_PERIOD = Duration.ofMillis(4);

    /** A task that takes longer gains little from a pass, and much from a thread of its own. */
    static final long SLOW_NANOS = TimeUnit.MICROSECONDS.toNanos(250);

    /** After a slow task, its lane stays out of passes for this many times as long. */
    static final int SLOW_FACTOR = 10;

    private static final long EXCLUDED_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
    private static final long PASS_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

    private record Task(Lane lane, Runnable action) {}

    /** One thread's turn at the queue. Guarded by the queue. */
    private static final class Runner {
        private boolean hasStarted;

        /** Ends the open burst; null if there is none. */
        private @Nullable Runnable burstEnd;
    }

    private final Executor pool;
    private final Executor watchdog;
    private final LongSupplier nanoTime;
    private final Runnable wakeUp = this::start;

    // The following fields are guarded by this.
    private final ArrayDeque<Task> tasks = new ArrayDeque<>();

    /** Null if no thread takes tasks, or was asked to. */
    private @Nullable Runner runner;

    private boolean isWatched;
    private long taken;
    private long takenAtWatch;

    /** @param watchdog runs a task that does not block after {@link #WATCH_PERIOD} */
    public PassQueue(Executor pool, Executor watchdog, LongSupplier nanoTime) {
        this.pool = pool;
        this.watchdog = watchdog;
        this.nanoTime = nanoTime;
    }

    /** An executor for the tasks of one lane. It promises no order among them. */
    public Executor newLane() {
        return new Lane();
    }

    private final class Lane implements Executor {
        private volatile long excludedUntilNanos = nanoTime.getAsLong();
        private volatile boolean isExcluded;

        @Override
        public void execute(Runnable action) {
            if (isExcluded) {
                pool.execute(() -> run(action, nanoTime.getAsLong()));
            } else {
                add(new Task(this, action));
            }
        }

        /** Runs a task, and returns when it has ended. */
        long run(Runnable action, long beganNanos) {
            action.run();
            // The next task may be another group's, whose files an interrupt would close.
            Thread.interrupted();
            long now = nanoTime.getAsLong();
            long took = now - beganNanos;
            if (took > SLOW_NANOS) {
                excludedUntilNanos = now + Math.min(EXCLUDED_NANOS_MAX, SLOW_FACTOR * took);
                isExcluded = true;
            } else if (isExcluded && now - excludedUntilNanos >= 0) {
                isExcluded = false;
            }
            return now;
        }
    }

    private void add(Task task) {
        synchronized (this) {
            tasks.add(task);
            // The caller may block within a burst, and so never get to the wake-up.
            if (runner == null ? Burst.isOpen() : runner.hasStarted) {
                watch();
            }
            if (runner != null) {
                return;
            }
        }
        Burst.wake(wakeUp);
    }

    private void start() {
        Runner started;
        synchronized (this) {
            if (tasks.isEmpty() || runner != null) {
                return;
            }
            started = new Runner();
            runner = started;
        }
        pool.execute(() -> drain(started));
    }

    private void drain(Runner own) {
        try {
            while (isNeeded(own)) {
                Burst.runEndable(end -> pass(own, end));
            }
        } catch (RuntimeException | Error e) {
            replace(own);
            throw e;
        }
    }

    private synchronized boolean isNeeded(Runner own) {
        own.hasStarted = true;
        own.burstEnd = null;
        if (own.equals(runner) && tasks.isEmpty()) {
            runner = null;
        }
        return own.equals(runner);
    }

    private void pass(Runner own, Runnable end) {
        int left = begin(own, end);
        if (left == 1) {
            end.run();
        }
        long began = nanoTime.getAsLong();
        for (long now = began; left > 0 && now - began < PASS_NANOS_MAX; left--) {
            Task task = take(own);
            if (task == null) {
                return;
            }
            now = task.lane.run(task.action, now);
        }
    }

    /** Returns the number of tasks in the pass. A single one needs no burst, and so no watchdog. */
    private synchronized int begin(Runner own, Runnable end) {
        if (!own.equals(runner)) {
            return 0;
        }
        if (tasks.size() > 1) {
            own.burstEnd = end;
            watch();
        }
        return tasks.size();
    }

    private synchronized @Nullable Task take(Runner own) {
        if (!own.equals(runner)) {
            return null;
        }
        taken++;
        return tasks.poll();
    }

    private void watch() {
        if (!isWatched) {
            isWatched = true;
            takenAtWatch = taken;
            watchdog.execute(this::onWatchdog);
        }
    }

    private void onWatchdog() {
        Runner stuck;
        synchronized (this) {
            isWatched = false;
            stuck = runner;
            if (stuck != null && (!stuck.hasStarted || (tasks.isEmpty() && stuck.burstEnd == null))) {
                return;
            }
            if (taken != takenAtWatch && (stuck != null || !tasks.isEmpty())) {
                watch();
                return;
            }
        }
        if (stuck == null) {
            start();
        } else {
            replace(stuck);
        }
    }

    private void replace(Runner stuck) {
        Runnable end;
        synchronized (this) {
            if (!stuck.equals(runner)) {
                return;
            }
            runner = null;
            end = stuck.burstEnd;
        }
        if (end != null) {
            pool.execute(end);
        }
        start();
    }
}
