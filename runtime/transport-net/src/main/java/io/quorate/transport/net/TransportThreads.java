package io.quorate.transport.net;

import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the daemon threads of one transport, and stops them all when the transport closes. */
public final class TransportThreads {

    private final String prefix;
    private final ThreadSet threads = new ThreadSet();
    private final List<ExecutorService> pools = new CopyOnWriteArrayList<>();
    private final ScheduledThreadPoolExecutor timer;

    /** Starts no thread yet. Threads are named {@code TRANSPORT-NODE-NAME}. */
    public TransportThreads(String transport, LocalNode local) {
        this.prefix = transport + "-" + local.handshake().node() + "-";
        this.timer = new ScheduledThreadPoolExecutor(1, factory("timer"));
        timer.setRemoveOnCancelPolicy(true);
        pools.add(timer);
    }

    /** Runs {@code work} on a new thread. */
    public void start(String name, Runnable work) {
        factory(name).newThread(work).start();
    }

    /** Runs scheduled tasks, which must not block. */
    public ScheduledExecutorService timer() {
        return timer;
    }

    /** Creates a pool whose threads exit after ten idle seconds. */
    public ThreadPoolExecutor pool(String name, int coreThreads, int threadsMax, BlockingQueue<Runnable> queue) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(coreThreads, threadsMax, 10, TimeUnit.SECONDS, queue, factory(name));
        pool.allowCoreThreadTimeOut(true);
        pools.add(pool);
        return pool;
    }

    private ThreadFactory factory(String name) {
        return threads.factory(prefix + name);
    }

    /** Interrupts all threads, and waits for all but the calling thread to exit, at most until the deadline. */
    public void close(long deadlineNanos) {
        pools.forEach(ExecutorService::shutdownNow);
        threads.interrupt();
        threads.awaitExit(Duration.ofNanos(deadlineNanos - System.nanoTime()));
    }
}
