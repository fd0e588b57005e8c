package io.quorate.runtime.host;

/**
 * The four threads of a replica, and its clock. On each lane one task runs at a time, in the order
 * of submission. The simulator has lanes in virtual time.
 */
public interface Lanes extends AutoCloseable {

    /** Lanes with a thread each, which begin with their first tasks. */
    static Lanes withThreads(String name) {
        return new ThreadLanes(name);
    }

    /** Runs a task of the core and its tables. It must not block. */
    void loop(Runnable task);

    /**
     * As {@link #loop}, at once and on the caller's thread if these lanes allow that. The caller
     * ensures that until then no other task runs on the loop lane or is submitted to it.
     */
    default void loopHere(Runnable task) {
        loop(task);
    }

    /** Runs {@code task} on the loop lane after a delay. */
    void loopAfter(long delayNanos, Runnable task);

    /** Runs a task that uses the state machine. */
    void apply(Runnable task);

    /**
     * Runs a short task that peers wait for: one that loads old records or writes the note. By
     * default it shares the background lane, where a large snapshot delays it by minutes.
     */
    default void storage(Runnable task) {
        background(task);
    }

    /** Runs a slow task, such as one that writes or reads a snapshot. */
    void background(Runnable task);

    /** A clock that only goes forward. */
    long nanoTime();

    /** Finishes running tasks, drops waiting ones, and ends the threads. */
    @Override
    void close();
}
