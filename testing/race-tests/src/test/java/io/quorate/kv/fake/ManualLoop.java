package io.quorate.kv.fake;

import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.server.thread.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** An event loop in virtual time, whose tasks run on the thread that calls {@link #runDue}. */
public final class ManualLoop extends AbstractExecutorService implements ScheduledExecutorService, CallLoop, Scheduler {

    private final List<Timer> timers = new ArrayList<>();
    private final Object turn = new Object();
    private volatile long nanos;
    private boolean isShutdown;

    /** Runs tasks until none is due, and returns whether there were any. */
    public boolean runDue() {
        synchronized (turn) {
            boolean hasRun = false;
            for (Timer next = takeDue(); next != null; next = takeDue()) {
                hasRun = true;
                if (next.complete(null)) {
                    next.task.run();
                }
            }
            return hasRun;
        }
    }

    /** Lets time pass, and runs what is due then. */
    public void advance(long millis) {
        synchronized (this) {
            nanos = nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        }
        runDue();
    }

    private synchronized Timer takeDue() {
        for (int i = 0; i < timers.size(); i++) {
            if (timers.get(i).dueNanos <= nanos) {
                return timers.remove(i);
            }
        }
        return null;
    }

    @Override
    public synchronized ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        if (isShutdown) {
            throw new RejectedExecutionException();
        }
        Timer timer = new Timer(nanos + unit.toNanos(delay), task);
        timers.add(timer);
        return timer;
    }

    @Override
    public void execute(Runnable task) {
        after(0, task);
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public void blocking(Runnable task) {
        execute(task);
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public long wallMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    @Override
    public synchronized void shutdown() {
        isShutdown = true;
    }

    @Override
    public synchronized List<Runnable> shutdownNow() {
        shutdown();
        timers.clear();
        return List.of();
    }

    @Override
    public synchronized boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public synchronized boolean isTerminated() {
        return isShutdown && timers.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        runDue();
        return true;
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long pause, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    private final class Timer extends CompletableFuture<Void> implements ScheduledFuture<Void> {
        private final long dueNanos;
        private final Runnable task;

        Timer(long dueNanos, Runnable task) {
            this.dueNanos = dueNanos;
            this.task = task;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos - nanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
