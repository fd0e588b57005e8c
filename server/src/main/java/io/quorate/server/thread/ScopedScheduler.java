package io.quorate.server.thread;

import io.quorate.server.lifecycle.NodeService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A node's scheduler for parts that stop before the node does. After its stop, their tasks are
 * dropped.
 */
public final class ScopedScheduler implements Scheduler, NodeService {

    private static final long STOP_SECONDS_MAX = 30;

    private final Scheduler node;

    /** The running tasks, and one more until the stop. */
    private final AtomicInteger running = new AtomicInteger(1);

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopped;

    public ScopedScheduler(Scheduler node) {
        this.node = node;
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        node.after(delayMillis, () -> run(task));
    }

    @Override
    public void blocking(Runnable task) {
        node.blocking(() -> run(task));
    }

    private void run(Runnable task) {
        running.incrementAndGet();
        try {
            if (!isStopped) {
                task.run();
            }
        } finally {
            leave();
        }
    }

    private void leave() {
        if (running.decrementAndGet() == 0) {
            ended.complete(null);
        }
    }

    @Override
    public long nanoTime() {
        return node.nanoTime();
    }

    @Override
    public long wallMillis() {
        return node.wallMillis();
    }

    /** Waits for the running tasks. Call it once. */
    @Override
    public void stop() {
        isStopped = true;
        leave();
        ended.completeOnTimeout(null, STOP_SECONDS_MAX, TimeUnit.SECONDS).join();
    }
}
