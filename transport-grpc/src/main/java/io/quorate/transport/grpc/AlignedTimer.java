package io.quorate.transport.grpc;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A task that an event loop repeats. All tasks with the same interval run at the same moments, so
 * an idle node wakes up once for the tasks of all its connections. The first interval is a part of
 * one.
 */
final class AlignedTimer {

    private final ScheduledExecutorService loop;
    private final LongSupplier clock;
    private final long intervalNanos;
    private final Runnable task;
    private @Nullable ScheduledFuture<?> next;
    private boolean ended;

    private AlignedTimer(
            ScheduledExecutorService loop, LongSupplier clock, long intervalNanos, Runnable task) {
        this.loop = loop;
        this.clock = clock;
        this.intervalNanos = intervalNanos;
        this.task = task;
    }

    static AlignedTimer begin(ScheduledExecutorService loop, long intervalNanos, Runnable task) {
        return begin(loop, System::nanoTime, intervalNanos, task);
    }

    /**
     * @param clock the time in nanoseconds
     */
    static AlignedTimer begin(
            ScheduledExecutorService loop, LongSupplier clock, long intervalNanos, Runnable task) {
        AlignedTimer begun = new AlignedTimer(loop, clock, intervalNanos, task);
        begun.schedule();
        return begun;
    }

    private synchronized void schedule() {
        if (!ended) {
            long since = Math.floorMod(clock.getAsLong(), intervalNanos);
            next = loop.schedule(this::run, intervalNanos - since, TimeUnit.NANOSECONDS);
        }
    }

    private void run() {
        task.run();
        schedule();
    }

    /** Any thread. */
    synchronized void end() {
        ended = true;
        if (next != null) {
            next.cancel(false);
        }
    }
}
