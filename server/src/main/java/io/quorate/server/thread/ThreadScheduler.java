package io.quorate.server.thread;

import io.quorate.server.lifecycle.NodeService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The scheduler of a real node: one thread for timers, and one for each running task that blocks. */
public final class ThreadScheduler implements Scheduler, NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadScheduler.class);

    private static final long IDLE_SECONDS = 5;

    private final ScheduledThreadPoolExecutor timers = thread("timers");
    private final ThreadPoolExecutor blocking = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            DaemonThreads.named("blocking-tasks"),
            new ThreadPoolExecutor.DiscardPolicy());

    private static ScheduledThreadPoolExecutor thread(String name) {
        ScheduledThreadPoolExecutor thread =
                new ScheduledThreadPoolExecutor(1, DaemonThreads.named(name), new ThreadPoolExecutor.DiscardPolicy());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return thread;
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        timers.schedule(() -> run(task), delayMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void blocking(Runnable task) {
        blocking.execute(() -> run(task));
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("a background task failed", e);
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    /** Finishes the tasks that are due, and drops the others. */
    @Override
    public void stop() {
        timers.shutdown();
        DaemonThreads.awaitTermination(timers);
        blocking.shutdown();
        DaemonThreads.awaitTermination(blocking);
    }
}
