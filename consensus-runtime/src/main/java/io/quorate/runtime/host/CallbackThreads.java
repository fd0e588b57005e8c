package io.quorate.runtime.host;

import io.quorate.api.Callbacks;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineListener;
import io.quorate.runtime.support.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Callbacks} of one replica, on threads that the process shares. Thread-safe. Internal.
 *
 * <p>A callback may wait for a call that it makes. So while it runs, the results of its calls do
 * not queue behind it, but take a {@link CallbackLane} of their own.
 *
 * @hidden
 */
public final class CallbackThreads implements Callbacks, AutoCloseable {

    /** Results up to this size count as memory only once they pile up. */
    private static final int SMALL_BYTES = 1 << 10;

    private static final int BLOCKED_THREADS_MAX = 64;
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The lanes bound the threads. A bound here could leave none for an awaited result. */
    private static final Executor POOL =
            new WorkerPool(
                    Integer.MAX_VALUE,
                    Duration.ofSeconds(1),
                    DaemonThreads.factory("replica-callbacks", thread -> {}));

    private static final Executor TIMER =
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private static final ThreadLocal<@Nullable Callback> CURRENT = new ThreadLocal<>();

    private final CallbackLane results = newLane(BLOCKED_THREADS_MAX);
    private final List<CallbackLane> lanes = new CopyOnWriteArrayList<>(List.of(results));
    private final MemoryBudget.Share memory;

    /** The waiting results that exceed the share of memory. */
    private final AtomicInteger uncounted = new AtomicInteger();

    public CallbackThreads(MemoryBudget budget) {
        this.memory = budget.open();
    }

    private static CallbackLane newLane(int threadsMax) {
        return new CallbackLane(POOL, TIMER, System::nanoTime, threadsMax);
    }

    @Override
    public Target forCall() {
        Callback origin = CURRENT.get();
        return (task, bytes) -> enqueue(origin, task, bytes);
    }

    private void enqueue(@Nullable Callback origin, Runnable task, int bytes) {
        Callback waiter = origin == null ? null : origin.firstRunning();
        CallbackLane lane = waiter == null ? results : waiter.ownLane();
        Runnable action = bytes > SMALL_BYTES || lane.isBehind() ? counted(task, bytes) : task;
        lane.execute(() -> new Callback(waiter).run(action));
    }

    private Runnable counted(Runnable task, int bytes) {
        if (memory.tryAdd(bytes)) {
            return () -> {
                memory.remove(bytes);
                task.run();
            };
        }
        uncounted.incrementAndGet();
        return () -> {
            uncounted.decrementAndGet();
            task.run();
        };
    }

    @Override
    public @Nullable ConsensusError refusal() {
        return uncounted.get() > 0 ? memory.overloaded() : results.refusal();
    }

    /** Gives a listener its events in order, and holds up nothing else for it. */
    public EngineListener wrap(EngineListener listener) {
        CallbackLane lane = newLane(1);
        lanes.add(lane);
        return event -> lane.execute(() -> new Callback(null).run(() -> listener.onEvent(event)));
    }

    /** Waits briefly for the last results and events, unless a callback is closing the replica. */
    @Override
    public void close() {
        long deadline = System.nanoTime() + (CURRENT.get() == null ? CLOSE_NANOS : 0);
        try {
            for (CallbackLane lane : lanes) {
                lane.awaitIdle(deadline);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** One run of the application's code. */
    private static final class Callback {

        /** The callback whose call has led to this one, and which may wait for it. */
        private final @Nullable Callback parent;

        private volatile boolean hasEnded;
        private @Nullable CallbackLane lane;

        Callback(@Nullable Callback waiter) {
            this.parent = waiter == null ? null : waiter.firstRunning();
        }

        void run(Runnable task) {
            CURRENT.set(this);
            try {
                task.run();
            } finally {
                hasEnded = true;
                CURRENT.set(null);
            }
        }

        /** This callback or the nearest of its parents that still runs; null if none does. */
        @Nullable Callback firstRunning() {
            Callback each = this;
            while (each != null && each.hasEnded) {
                each = each.parent;
            }
            return each;
        }

        synchronized CallbackLane ownLane() {
            if (lane == null) {
                lane = newLane(BLOCKED_THREADS_MAX);
            }
            return lane;
        }
    }
}
