package io.quorate.kv.resp.batch;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.batch.CallLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** An event loop whose timers can be ended, although its thread goes on serving other namespaces. */
final class StoppableLoop implements CallLoop {

    private final EventExecutor executor;
    private final KvNode node;
    private volatile boolean isStopped;

    StoppableLoop(EventExecutor executor, KvNode node) {
        this.executor = executor;
        this.node = node;
    }

    void stop() {
        isStopped = true;
    }

    boolean isStopped() {
        return isStopped;
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    @Override
    public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return executor.schedule(
                () -> {
                    if (!isStopped) {
                        task.run();
                    }
                },
                delay,
                unit);
    }

    @Override
    public long nanoTime() {
        return executor.ticker().nanoTime();
    }

    @Override
    public long callBeingApplied() {
        return node.runningCall();
    }
}
