package io.quorate.runtime.platform;

import java.util.function.LongConsumer;

/**
 * The four serial executors (lanes) of a replica, and its clock. Each lane runs one task at a time, in submission
 * order. The simulator implements lanes in virtual time.
 */
public interface Lanes extends AutoCloseable {

    /** Runs a task that uses the core or the host's tables. The task must not block. */
    void loop(Runnable task);

    /**
     * Like {@link #loop}, but runs the task at once on the calling thread if the implementation supports that. The
     * caller guarantees that no other task runs on the loop lane, or is submitted to it, in the meantime.
     */
    default void loopHere(Runnable task) {
        loop(task);
    }

    /** Runs {@code task} on the loop lane after a delay. */
    void loopAfter(long delayNanos, Runnable task);

    /** Runs a task that uses the state machine. */
    void apply(Runnable task);

    /**
     * As {@link #apply}, for a batch with this many commands, whose cost the simulator models. The task gets the time
     * at which the work has begun.
     */
    default void applyBatch(int commands, LongConsumer task) {
        apply(() -> task.accept(nanoTime()));
    }

    /**
     * Runs a short disk task that peers wait for, such as loading old records or writing the metadata record. By
     * default it shares the background lane, where a large snapshot can delay it by minutes.
     */
    default void storage(Runnable task) {
        background(task);
    }

    /** Runs a slow task, such as one that writes or reads a snapshot. */
    void background(Runnable task);

    /** The time of a monotonic clock, in nanoseconds. */
    long nanoTime();

    /**
     * Whether these lanes run on real threads. A replica in virtual time shares no budget with its process, or one
     * simulation would depend on another.
     */
    default boolean hasThreads() {
        return false;
    }

    /** Makes {@link #close} return without waiting for the task that runs on the apply lane. */
    default void abandonApply() {}

    /** Waits for running tasks, drops queued tasks, and stops the threads. */
    @Override
    void close();
}
