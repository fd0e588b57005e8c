package io.quorate.transport.grpc;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a task on an event loop, at the multiples of its interval. All timers with the same interval therefore fire
 * together, and an idle node wakes up once for all its connections. The first run comes after less than a full
 * interval.
 */
final class AlignedTimer {

    private final ScheduledExecutorService loop;
    private final LongSupplier clock;
    private final long intervalNanos;
    private final Runnable task;
    private @Nullable ScheduledFuture<?> next;
    private boolean stopped;

    private AlignedTimer(ScheduledExecutorService loop, LongSupplier clock, long intervalNanos, Runnable task) {
        this.loop = loop;
        this.clock = clock;
        this.intervalNanos = intervalNanos;
        this.task = task;
    }

    static AlignedTimer start(ScheduledExecutorService loop, long intervalNanos, Runnable task) {
        return start(loop, System::nanoTime, intervalNanos, task);
    }

    /** @param clock returns the time in nanoseconds */
    static AlignedTimer start(ScheduledExecutorService loop, LongSupplier clock, long intervalNanos, Runnable task) {
        AlignedTimer timer = new AlignedTimer(loop, clock, intervalNanos, task);
        timer.schedule();
        return timer;
    }

    private synchronized void schedule() {
        if (!stopped) {
            long since = Math.floorMod(clock.getAsLong(), intervalNanos);
            next = loop.schedule(this::run, intervalNanos - since, TimeUnit.NANOSECONDS);
        }
    }

    private void run() {
        task.run();
        schedule();
    }

    /** Stops the timer. Any thread may call this. */
    synchronized void stop() {
        stopped = true;
        if (next != null) {
            next.cancel(false);
        }
    }
}
