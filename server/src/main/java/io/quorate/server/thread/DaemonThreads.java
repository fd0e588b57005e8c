package io.quorate.server.thread;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates threads that do not keep the process alive. */
public final class DaemonThreads {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonThreads.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final long IDLE_SECONDS = 10;

    private DaemonThreads() {}

    /** A factory whose threads all have this name. */
    public static ThreadFactory named(String name) {
        return new ThreadFactoryBuilder()
                .setDaemon(true)
                .setNameFormat(name.replace("%", "%%"))
                .build();
    }

    /** An executor that runs its tasks in order, and has a thread only while it is in use. */
    public static ExecutorService whileNeeded(String name) {
        // Without a core thread, every task passes the queue. A new core thread would run its own task first.
        return new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named(name));
    }

    /** A pool whose threads end when they are idle. */
    static ExecutorService whileNeeded(String name, int threadsMax) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threadsMax, threadsMax, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), named(name));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Waits for the tasks of a pool that was shut down, and interrupts them after a timeout. */
    public static void awaitTermination(ExecutorService pool) {
        if (!Uninterruptibles.awaitTerminationUninterruptibly(pool, STOP_TIMEOUT)) {
            LOG.warn("a task is still running {} s after the node's stop", STOP_TIMEOUT.toSeconds());
            pool.shutdownNow();
        }
    }
}
