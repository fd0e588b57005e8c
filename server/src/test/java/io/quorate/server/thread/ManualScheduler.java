package io.quorate.server.thread;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;

/** A scheduler in virtual time, which passes only in {@link #advance}. */
public final class ManualScheduler implements Scheduler {
    private record Timer(long dueMillis, long order, Runnable task) {}

    private final PriorityQueue<Timer> timers =
            new PriorityQueue<>(Comparator.comparingLong(Timer::dueMillis).thenComparingLong(Timer::order));
    private final long startMillis;
    private long nowMillis;
    private long scheduled;

    /** Starts with this reading of the wall clock. */
    public ManualScheduler(long startMillis) {
        this.startMillis = startMillis;
    }

    /** Whether no task waits. */
    public boolean isEmpty() {
        return timers.isEmpty();
    }

    /** Runs all tasks that become due within this time. */
    public void advance(long millis) {
        long end = nowMillis + millis;
        while (!timers.isEmpty() && timers.peek().dueMillis() <= end) {
            Timer next = timers.remove();
            nowMillis = next.dueMillis();
            next.task().run();
        }
        nowMillis = end;
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        timers.add(new Timer(nowMillis + delayMillis, scheduled++, task));
    }

    @Override
    public void blocking(Runnable task) {
        after(0, task);
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(nowMillis);
    }

    @Override
    public long wallMillis() {
        return startMillis + nowMillis;
    }
}
