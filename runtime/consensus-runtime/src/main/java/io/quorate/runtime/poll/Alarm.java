package io.quorate.runtime.poll;

import io.quorate.runtime.platform.Lanes;

/** Runs a task on the loop lane, at the earliest of the times that were asked for. Thread-safe. */
public final class Alarm {

    private final Lanes lanes;
    private final Runnable task;
    private boolean isSet;
    private long dueNanos;

    public Alarm(Lanes lanes, Runnable task) {
        this.lanes = lanes;
        this.task = task;
    }

    /** Runs the task within this time, once. */
    public void ringWithin(long nanos) {
        long due = lanes.nanoTime() + nanos;
        synchronized (this) {
            if (isSet && dueNanos - due <= 0) {
                return;
            }
            isSet = true;
            dueNanos = due;
        }
        lanes.loopAfter(nanos, () -> ring(due));
    }

    private void ring(long due) {
        synchronized (this) {
            if (!isSet || dueNanos != due) {
                return;
            }
            isSet = false;
        }
        task.run();
    }
}
