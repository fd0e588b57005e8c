package io.quorate.support;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The threads of one part of a replica, which waits for them when it closes. An executor's own {@code awaitTermination}
 * returns while its last thread still runs. Thread-safe. Internal.
 *
 * <p>The threads have the context class loader of the thread that has created this set, and not that of whichever
 * thread happens to submit the first task.
 *
 * @hidden
 */
public final class ThreadSet {

    private static final long TIMER_IDLE_SECONDS = 10;

    private final @Nullable ClassLoader loader;
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    public ThreadSet() {
        this(Thread.currentThread().getContextClassLoader());
    }

    /** For a set that outlives its creator, whose class loader it must not keep. */
    public ThreadSet(@Nullable ClassLoader loader) {
        this.loader = loader;
    }

    /** Creates daemon threads with this name, which belong to this set. */
    public ThreadFactory factory(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return add(thread);
        };
    }

    /** Adds a thread that was created elsewhere. */
    public Thread add(Thread thread) {
        threads.removeIf(each -> each.getState() == Thread.State.TERMINATED);
        thread.setContextClassLoader(loader);
        threads.add(thread);
        return thread;
    }

    /**
     * Creates a timer that has a thread only while it is in use, and drops its tasks once it is shut down. The JDK's
     * own timer, which {@code CompletableFuture} uses, never ends, and keeps the class loader of the application that
     * has used it first.
     */
    public ScheduledThreadPoolExecutor newTimer(String name) {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, factory(name), new ThreadPoolExecutor.DiscardPolicy());
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        timer.setKeepAliveTime(TIMER_IDLE_SECONDS, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    public boolean containsCurrent() {
        return threads.contains(Thread.currentThread());
    }

    public void interrupt() {
        threads.forEach(Thread::interrupt);
    }

    /**
     * Interrupts the executors that run on these threads, and waits for the threads.
     *
     * @return whether they have exited in time
     */
    public boolean stop(Duration timeout, ExecutorService... executors) {
        for (ExecutorService executor : executors) {
            executor.shutdownNow();
        }
        return awaitExit(timeout);
    }

    /**
     * Waits for all threads but the current one to exit. An interrupt does not end the wait.
     *
     * @return whether they have exited in time
     */
    public boolean awaitExit(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean isInterrupted = false;
        Thread running = anyOther();
        for (; running != null && deadline - System.nanoTime() > 0; running = anyOther()) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(running, deadline - System.nanoTime());
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return running == null;
    }

    private @Nullable Thread anyOther() {
        return threads.stream()
                .filter(thread -> thread.isAlive() && !thread.equals(Thread.currentThread()))
                .findAny()
                .orElse(null);
    }
}
