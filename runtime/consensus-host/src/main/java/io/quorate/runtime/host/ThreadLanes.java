package io.quorate.runtime.host;

import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import io.quorate.runtime.support.DaemonThreads;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The production {@link Lanes}, with one thread for each lane. Those of the storage lane and of the background lane end
 * when they have been idle.
 */
public final class ThreadLanes implements Lanes {

    private static final Logger LOG = LoggerFactory.getLogger(ThreadLanes.class);
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ScheduledThreadPoolExecutor loop;
    private final ThreadPoolExecutor apply;
    private final ThreadPoolExecutor storage;
    private final ThreadPoolExecutor background;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile @Nullable Thread applyThread;
    private volatile boolean closed;

    public ThreadLanes(String name) {
        loop = new ScheduledThreadPoolExecutor(
                1, DaemonThreads.factory(name, threads::add), new ThreadPoolExecutor.DiscardPolicy());
        loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        loop.setRemoveOnCancelPolicy(true);
        apply = DaemonThreads.serialExecutor(name + "-apply", thread -> {
            applyThread = thread;
            threads.add(thread);
        });
        storage = DaemonThreads.occasionalExecutor(name + "-storage", this::onCreated);
        background = DaemonThreads.occasionalExecutor(name + "-background", this::onCreated);
    }

    private void onCreated(Thread occasional) {
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED);
        threads.add(occasional);
    }

    @Override
    public void loop(Runnable task) {
        run(loop, task);
    }

    @Override
    public void loopHere(Runnable task) {
        runOpen(task);
    }

    @Override
    public void loopAfter(long delayNanos, Runnable task) {
        loop.schedule(() -> runOpen(task), delayNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void apply(Runnable task) {
        run(apply, task);
    }

    @Override
    public void storage(Runnable task) {
        run(storage, task);
    }

    @Override
    public void background(Runnable task) {
        run(background, task);
    }

    private void run(ThreadPoolExecutor lane, Runnable task) {
        lane.execute(() -> runOpen(task));
    }

    /** Runs a task unless the lanes are closed. */
    private void runOpen(Runnable task) {
        if (!closed) {
            Attempt.run(task::run, failure -> LOG.error("a task failed", failure));
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public boolean hasThreads() {
        return true;
    }

    @Override
    public void abandonApply() {
        threads.remove(applyThread);
    }

    /**
     * Stops the threads without interrupting them, because an interrupt would close the file that a task is using.
     * Queued tasks run as no-ops instead of being removed: emptying a queue under an executor thread that has just seen
     * it non-empty would block that thread forever.
     */
    @Override
    public void close() {
        closed = true;
        List.of(loop, apply, storage, background).forEach(ThreadPoolExecutor::shutdown);
        long deadline = System.nanoTime() + CLOSE_NANOS;
        threads.remove(Thread.currentThread());
        threads.forEach(thread -> await(thread, deadline));
    }

    private static void await(Thread thread, long deadline) {
        try {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            thread.join(Math.max(1, left));
            if (thread.isAlive()) {
                LOG.warn("{} has not ended within {} ms", thread, CLOSE_NANOS / 1_000_000);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
