package io.quorate.runtime.host.thread;

import io.quorate.runtime.support.Attempt;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A timer for many groups. The tasks that are due at about the same time share one wake-up of its thread, and run as
 * one {@link Burst}. They must not block. Thread-safe.
 */
public final class CoarseTimer {

    private static final Logger LOG = LoggerFactory.getLogger(CoarseTimer.class);

    /** Delays end at the next multiple of this. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final ScheduledExecutorService thread;

    /** The scheduled tasks, by the step at which they are due. Guarded by itself. */
    private final Map<Long, List<Runnable>> due = new HashMap<>();

    public CoarseTimer(ScheduledExecutorService thread) {
        this.thread = thread;
    }

    public void schedule(long delayNanos, Runnable task) {
        long now = System.nanoTime();
        long step = Math.floorDiv(now + delayNanos, STEP_NANOS) + 1;
        boolean isFirst;
        synchronized (due) {
            List<Runnable> tasks = due.computeIfAbsent(step, absent -> new ArrayList<>());
            isFirst = tasks.isEmpty();
            tasks.add(task);
        }
        if (isFirst) {
            thread.schedule(() -> fire(step), step * STEP_NANOS - now, TimeUnit.NANOSECONDS);
        }
    }

    /** Passes on a pool, with this timer as their watchdog. */
    public PassQueue passesOn(Executor pool) {
        return new PassQueue(pool, task -> schedule(PassQueue.WATCH_PERIOD.toNanos(), task), System::nanoTime);
    }

    private void fire(long step) {
        List<Runnable> tasks;
        synchronized (due) {
            tasks = Objects.requireNonNull(due.remove(step));
        }
        Burst.run(() -> tasks.forEach(task -> Attempt.run(task::run, failure -> LOG.error("a timer failed", failure))));
    }
}
