package io.quorate.runtime.host;

import io.quorate.races.TaskQueue;
import io.quorate.runtime.platform.Lanes;

/** Lanes whose tasks the threads of a scenario run. Time passes when a timer fires, or by {@link #skipTo}. */
public final class QueuedLanes implements Lanes {

    public final TaskQueue loop = new TaskQueue();
    public final TaskQueue apply = new TaskQueue();
    public final TaskQueue background = new TaskQueue();
    public final TaskQueue timers = new TaskQueue();

    private volatile long nanos;
    private volatile boolean isClosed;

    @Override
    public void loop(Runnable task) {
        loop.execute(() -> loopHere(task));
    }

    @Override
    public void loopHere(Runnable task) {
        if (!isClosed) {
            task.run();
        }
    }

    @Override
    public void loopAfter(long delayNanos, Runnable task) {
        long due = nanos + delayNanos;
        timers.execute(() -> {
            nanos = Math.max(nanos, due);
            loopHere(task);
        });
    }

    @Override
    public void apply(Runnable task) {
        apply.execute(() -> loopHere(task));
    }

    @Override
    public void background(Runnable task) {
        background.execute(() -> loopHere(task));
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    /** Lets time pass, without running the timers. */
    public void skipTo(long laterNanos) {
        nanos = laterNanos;
    }

    /** Runs all tasks but the timers, until none is left. */
    public void settle() {
        while (loop.runNext() || apply.runNext() || background.runNext()) {}
    }

    /** Drops the tasks that have not begun, but does not wait for the others. */
    @Override
    public void close() {
        isClosed = true;
    }
}
