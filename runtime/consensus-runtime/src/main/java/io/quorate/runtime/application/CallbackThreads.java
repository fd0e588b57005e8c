package io.quorate.runtime.application;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineListener;
import io.quorate.api.StateLock;
import io.quorate.runtime.host.MemoryBudget;
import io.quorate.runtime.host.thread.CallbackLane;
import io.quorate.runtime.host.thread.CallbackPool;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Callbacks} of one replica, on the threads of a {@link CallbackPool}. Thread-safe. Internal.
 *
 * <p>A callback may wait for a call that it makes. So while it runs, the results of its calls do not queue behind it,
 * but take a {@link CallbackLane} of their own. So do the queries of remote callers, so that the application's own
 * results never wait behind them.
 *
 * @hidden
 */
public final class CallbackThreads implements Callbacks, AutoCloseable {

    /** Results up to this size count as memory only once they pile up. */
    private static final int SMALL_BYTES = 1 << 10;

    private static final int BLOCKED_THREADS_MAX = 64;
    private static final Duration BLOCKED_AFTER = Duration.ofMillis(50);
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final ThreadLocal<@Nullable Callback> CURRENT = new ThreadLocal<>();

    private final ApplicationCode code = ApplicationCode.ofStartingThread();
    private final CallbackPool pool;
    private final boolean ownsPool;
    private final CallbackLane results;

    /** The lanes that closing waits for. A subscriber's lane goes with its subscription. */
    private final Set<CallbackLane> lanes = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private final MemoryBudget.Share memory;

    /** Stands for all remote callers, as a callback that never ends. */
    private final Callback remote = new Callback(null);

    /** The waiting results that exceed the share of memory. */
    private final AtomicInteger uncounted = new AtomicInteger();

    /** Creates the callbacks of a replica with a pool of its own. */
    public CallbackThreads(MemoryBudget budget) {
        this(budget, new CallbackPool(), true);
    }

    /** Creates the callbacks of a group, on the pool of its node. */
    public CallbackThreads(MemoryBudget budget, CallbackPool ofNode) {
        this(budget, ofNode, false);
    }

    private CallbackThreads(MemoryBudget budget, CallbackPool pool, boolean ownsPool) {
        this.memory = budget.open();
        this.pool = pool;
        this.ownsPool = ownsPool;
        this.results = newLane(BLOCKED_THREADS_MAX);
        lanes.add(results);
    }

    private CallbackLane newLane(int threadsMax) {
        return newLane(ownsPool ? pool::execute : pool.newLaneOfGroup(), threadsMax);
    }

    private CallbackLane newLane(Executor threads, int threadsMax) {
        return new CallbackLane(threads, task -> pool.watchAfter(BLOCKED_AFTER, task), System::nanoTime, threadsMax);
    }

    private CallbackLane newRemoteLane() {
        CallbackLane lane = newLane(ownsPool ? pool::execute : pool.newRemoteLaneOfGroup(), BLOCKED_THREADS_MAX);
        lanes.add(lane);
        return lane;
    }

    /**
     * Makes a call of the replica on behalf of a remote caller.
     *
     * @throws io.quorate.api.ConsensusException if the earlier queries of such callers do not keep up
     */
    public <T> T callRemotely(Supplier<T> call) {
        ConsensusError refusal = remote.ownLane().refusal();
        if (refusal != null) {
            throw refusal.asException();
        }
        Callback outer = CURRENT.get();
        CURRENT.set(remote);
        try {
            return call.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    @Override
    public boolean isCalledRemotely() {
        return remote.equals(CURRENT.get());
    }

    @Override
    public ApplicationCode code() {
        return code;
    }

    @Override
    public Target forCall() {
        Callback origin = CURRENT.get();
        return origin != null && origin.followsRemoteCall() ? new RemoteTarget(origin) : new CallTarget(origin);
    }

    private class CallTarget implements Target {
        private final @Nullable Callback origin;

        CallTarget(@Nullable Callback origin) {
            this.origin = origin;
        }

        @Override
        public void run(Runnable task, int bytes) {
            enqueue(origin, task, bytes);
        }

        @Override
        public <T> CompletableFuture<T> newResult() {
            return code.newResult(CallbackThreads.this);
        }
    }

    private final class RemoteTarget extends CallTarget implements StateLock.Remote {
        RemoteTarget(Callback origin) {
            super(origin);
        }
    }

    /** The task passes all lanes, whose callbacks may wait for it. */
    @Override
    public void onTimeout(CompletableFuture<?> call, Duration delay, Runnable task) {
        Future<?> timer = pool.schedule(delay, () -> pool.execute(() -> new Callback(null).run(task)));
        call.whenComplete((result, failure) -> timer.cancel(false));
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

    @Override
    public Executor newLane() {
        CallbackLane lane = newLane(1);
        lanes.add(lane);
        return task -> lane.execute(() -> new Callback(null).run(task));
    }

    /** Gives a listener its events in order, and holds up nothing else for it. */
    public EngineListener wrap(EngineListener listener) {
        Executor lane = newLane();
        return event -> lane.execute(() -> listener.onEvent(event));
    }

    /** Waits briefly for the last results and events, unless a callback is closing the replica. */
    @Override
    public void close() {
        long deadline = System.nanoTime() + (CURRENT.get() == null ? CLOSE_NANOS : 0);
        try {
            for (CallbackLane lane : lanes.toArray(new CallbackLane[0])) {
                lane.awaitIdle(deadline);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (ownsPool) {
            pool.close();
        }
    }

    /** One run of the application's code. */
    private final class Callback {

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
                code.runCallback(task);
            } finally {
                hasEnded = true;
                CURRENT.set(null);
            }
        }

        boolean followsRemoteCall() {
            return equals(remote) || (parent != null && parent.followsRemoteCall());
        }

        /** This callback or the nearest of its parents that still runs; null if none does. */
        @Nullable
        Callback firstRunning() {
            Callback each = this;
            while (each != null && each.hasEnded) {
                each = each.parent;
            }
            return each;
        }

        synchronized CallbackLane ownLane() {
            if (lane == null) {
                lane = equals(remote) ? newRemoteLane() : newLane(BLOCKED_THREADS_MAX);
            }
            return lane;
        }
    }
}
