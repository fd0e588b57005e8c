package io.quorate.kv.resp;

import io.netty.util.concurrent.AbstractEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.Ticker;
import io.quorate.kv.protocol.batch.CallLoop;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

/** One of Netty's event loops, on the loop of a simulated process. It ends with the process. */
final class SimulatedEventLoop extends AbstractEventExecutor implements Ticker {
    private final CallLoop loop;
    private final Runnable afterEachTask;

    SimulatedEventLoop(CallLoop loop, Runnable afterEachTask) {
        this.loop = loop;
        this.afterEachTask = afterEachTask;
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(() -> run(task));
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        Timer timer = new Timer(nanoTime() + unit.toNanos(delay));
        loop.schedule(
                () -> {
                    if (timer.trySuccess(null)) {
                        run(task);
                    }
                },
                delay,
                unit);
        return timer;
    }

    private void run(Runnable task) {
        task.run();
        afterEachTask.run();
    }

    private final class Timer extends DefaultPromise<Void> implements ScheduledFuture<Void> {
        private final long dueNanos;

        Timer(long dueNanos) {
            super(SimulatedEventLoop.this);
            this.dueNanos = dueNanos;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    @Override
    public Ticker ticker() {
        return this;
    }

    @Override
    public long initialNanoTime() {
        return 0;
    }

    @Override
    public long nanoTime() {
        return loop.nanoTime();
    }

    @Override
    public void sleep(long delay, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean inEventLoop(Thread thread) {
        return true;
    }

    @Override
    public boolean isShuttingDown() {
        return false;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public Future<?> terminationFuture() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    // Netty has deprecated this method, but left it abstract.
    @SuppressWarnings("deprecation")
    @Override
    public void shutdown() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }
}
