package io.quorate.server.thread;

import io.quorate.server.lifecycle.NodeService;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * A node's scheduler for parts that stop before the node does. After its stop, their tasks are dropped. Their periodic
 * tasks slow down while their group is idle.
 */
public final class ScopedScheduler implements Scheduler, NodeService {

    private static final long STOP_SECONDS_MAX = 30;

    /** How long the group must sleep to count as idle. Its parts finish their work meanwhile. */
    static final long IDLE_MILLIS = 15_000;

    /** How many times longer a period is while the group is idle. */
    static final int SLOWDOWN = 30;

    private static final int ROUNDS_AT_ONCE = 2;

    private final Scheduler node;
    private final Executor rounds;

    /** The next rounds of the tasks that have slowed down. */
    private final Set<Round> slowed = new CopyOnWriteArraySet<>();

    private volatile BooleanSupplier isAsleep = () -> false;
    private volatile long awakeNanos;

    /** The running tasks, and one more until the stop. */
    private final AtomicInteger running = new AtomicInteger(1);

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopped;

    /** @param rounds runs the periodic tasks that may block, for all scopes of the node */
    public ScopedScheduler(Scheduler node, Executor rounds) {
        this.node = node;
        this.rounds = new LimitedExecutor(rounds, ROUNDS_AT_ONCE);
        this.awakeNanos = node.nanoTime();
    }

    /** Tells how to find out whether the group sleeps. Call {@link #wake} when that ends. */
    public void follow(BooleanSupplier sleep) {
        isAsleep = sleep;
    }

    /** Ends the idle time, and runs the tasks that have slowed down. Any thread may call it. */
    public void wake() {
        awakeNanos = node.nanoTime();
        if (!slowed.isEmpty()) {
            after(0, () -> List.copyOf(slowed).forEach(round -> after(0, round)));
        }
    }

    @Override
    public boolean isIdle() {
        long now = node.nanoTime();
        if (!isAsleep.getAsBoolean()) {
            awakeNanos = now;
        }
        return now - awakeNanos >= TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
    }

    @Override
    public void afterPeriod(long periodMillis, Runnable task) {
        if (!isIdle()) {
            after(periodMillis, task);
            return;
        }
        Round round = new Round(task);
        slowed.add(round);
        // Asks again, since a wake-up just now has not seen this round.
        after(isIdle() ? SLOWDOWN * periodMillis : periodMillis, round);
    }

    /** Runs its task once: when its time has come, or at a wake-up. */
    private final class Round implements Runnable {
        private final Runnable task;

        Round(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            if (slowed.remove(this)) {
                task.run();
            }
        }
    }

    @Override
    public void blockingInTurn(Runnable task) {
        rounds.execute(() -> run(task));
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
