package io.quorate.runtime.host;

import io.quorate.runtime.host.thread.CoarseTimer;
import io.quorate.runtime.host.thread.PassQueue;
import io.quorate.runtime.host.thread.SerialLane;
import io.quorate.runtime.host.thread.WorkerPool;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The production {@link LaneSource}: one pool of threads for each kind of lane, and one timer. */
final class LanePools implements LaneSource {
    private static final int LOOP_THREADS_MAX = 4;
    private static final int BLOCKING_LOOP_THREADS = 3;
    private static final int STORAGE_THREADS = 2;

    /**
     * Two more threads than the number of snapshots that may be written at once, so that threads remain for snapshots
     * received from peers.
     */
    private static final int BACKGROUND_THREADS = NodeBudget.SNAPSHOTS_MAX + 2;

    private final String name;
    private final ThreadSet threads = new ThreadSet();
    private final WorkerPool loops;
    private final WorkerPool blockingLoops;
    private final WorkerPool apply;
    private final WorkerPool storage;
    private final WorkerPool background;
    private final ScheduledThreadPoolExecutor timerThread;
    private final CoarseTimer timer;
    private final PassQueue loopPasses;
    private final PassQueue applyPasses;

    LanePools(String name, int applyThreads) {
        this.name = name;
        this.loops =
                pool("loop", Math.min(LOOP_THREADS_MAX, Runtime.getRuntime().availableProcessors()));
        this.blockingLoops = pool("generations", BLOCKING_LOOP_THREADS);
        this.apply = pool("apply", applyThreads);
        this.storage = pool("storage", STORAGE_THREADS);
        this.background = pool("background", BACKGROUND_THREADS);
        this.timerThread = threads.newTimer(name + "-timer");
        this.timer = new CoarseTimer(timerThread);
        this.loopPasses = timer.passesOn(loops);
        this.applyPasses = timer.passesOn(apply);
    }

    private WorkerPool pool(String kind, int threadsMax) {
        return new WorkerPool(threadsMax, threads.factory(name + "-" + kind));
    }

    @Override
    public Lanes lanes() {
        SerialLane loop = new SerialLane(loopPasses.newLane());
        return around(loop, loop::executeHereIfIdle);
    }

    @Override
    public Lanes blockingLanes() {
        SerialLane loop = new SerialLane(blockingLoops);
        return around(loop, loop);
    }

    /** @param whenDue hands a delayed task to the loop, on the timer's thread */
    private Lanes around(SerialLane loop, Executor whenDue) {
        return new PooledLanes(
                loop,
                (delayNanos, task) -> timer.schedule(delayNanos, () -> whenDue.execute(task)),
                new PooledLanes.Pools(applyPasses.newLane(), storage, background),
                () -> {});
    }

    @Override
    public Lanes ownLanes(String purpose) {
        return new ThreadLanes(name + "-" + purpose);
    }

    @Override
    public void close() {
        timerThread.shutdown();
        // Closing the lanes has already waited for their tasks, so only a state machine that hangs
        // can delay this.
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        try {
            for (WorkerPool pool : List.of(loops, blockingLoops, storage, background, apply)) {
                pool.close(deadline);
            }
            threads.awaitExit(Duration.ofNanos(deadline - System.nanoTime()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
