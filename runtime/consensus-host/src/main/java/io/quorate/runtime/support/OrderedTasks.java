package io.quorate.runtime.support;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Runs short tasks one at a time, in the order of their addition, on the threads that call {@link #run}. No thread
 * waits for another, and no lock is held during a task. Thread-safe.
 */
public final class OrderedTasks {

    private final Queue<Runnable> tasks = new ArrayDeque<>(1);
    private boolean isRunning;

    public synchronized void add(Runnable task) {
        tasks.add(task);
    }

    /** Runs the added tasks, or leaves them to the thread that is running one. */
    public void run() {
        for (Runnable task = begin(); task != null; task = begin()) {
            try {
                task.run();
            } finally {
                end();
            }
        }
    }

    private synchronized @Nullable Runnable begin() {
        if (isRunning || tasks.isEmpty()) {
            return null;
        }
        isRunning = true;
        return tasks.remove();
    }

    private synchronized void end() {
        isRunning = false;
    }
}
