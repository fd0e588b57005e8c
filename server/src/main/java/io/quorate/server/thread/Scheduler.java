package io.quorate.server.thread;

import java.util.concurrent.Executor;

/**
 * The timers and clocks of a node. The server's protocols use nothing else for time and threads, so
 * the simulator can run them in virtual time.
 *
 * <p>Tasks run one at a time, and must not block. After the node's stop, new tasks are dropped.
 */
public interface Scheduler {

    /** Runs a task after a delay. Any thread may call it. */
    void after(long delayMillis, Runnable task);

    /**
     * Runs a task that may block, such as on a file. Such tasks may run concurrently, so one that
     * hangs delays no other.
     */
    void blocking(Runnable task);

    /** The monotonic clock, as {@link System#nanoTime}. */
    long nanoTime();

    /** The wall clock, in milliseconds since 1970. It may be wrong, and may jump. */
    long wallMillis();

    /**
     * Runs a task now, and then repeatedly with a fixed delay between runs, even if a run throws.
     */
    default void every(long periodMillis, Runnable task) {
        after(0, repeating(periodMillis, task, Runnable::run));
    }

    /** As {@link #every}, for a task that may block. */
    default void everyBlocking(long periodMillis, Runnable task) {
        after(0, repeating(periodMillis, task, this::blocking));
    }

    private Runnable repeating(long periodMillis, Runnable task, Executor executor) {
        return () ->
                executor.execute(
                        () -> {
                            try {
                                task.run();
                            } finally {
                                after(periodMillis, repeating(periodMillis, task, executor));
                            }
                        });
    }
}
