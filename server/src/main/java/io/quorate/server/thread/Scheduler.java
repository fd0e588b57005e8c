package io.quorate.server.thread;

import java.util.concurrent.Executor;

/**
 * The timers and clocks of a node. The server's protocols use nothing else for time and threads, so the simulator can
 * run them in virtual time.
 *
 * <p>Tasks run one at a time, and must not block. After the node's stop, new tasks are dropped.
 */
public interface Scheduler {

    /** Runs a task after a delay. Any thread may call it. */
    void after(long delayMillis, Runnable task);

    /**
     * Runs a task that may block, such as on a file. Such tasks may run concurrently, so one that hangs delays no
     * other.
     */
    void blocking(Runnable task);

    /** The monotonic clock, as {@link System#nanoTime}. */
    long nanoTime();

    /** The wall clock, in milliseconds since 1970. It may be wrong, and may jump. */
    long wallMillis();

    /** Whether the group that this scheduler serves has been asleep for a while. */
    default boolean isIdle() {
        return false;
    }

    /**
     * As {@link #after}, for the next round of a periodic task. While the group {@link #isIdle}, the delay is much
     * longer, and ends when the group wakes.
     */
    default void afterPeriod(long periodMillis, Runnable task) {
        after(periodMillis, task);
    }

    /** As {@link #blocking}, for a round of a periodic task, which may have to wait for its turn. */
    default void blockingInTurn(Runnable task) {
        blocking(task);
    }

    /** Runs a task now, and then repeatedly as {@link #afterPeriod} does, even if a run throws. */
    default void every(long periodMillis, Runnable task) {
        after(0, repeating(periodMillis, task, Runnable::run));
    }

    /** As {@link #every}, for a task that may block. */
    default void everyBlocking(long periodMillis, Runnable task) {
        after(0, repeating(periodMillis, task, this::blockingInTurn));
    }

    private Runnable repeating(long periodMillis, Runnable task, Executor executor) {
        return () -> executor.execute(() -> {
            try {
                task.run();
            } finally {
                afterPeriod(periodMillis, repeating(periodMillis, task, executor));
            }
        });
    }
}
