package io.quorate.runtime.host;

import io.quorate.api.support.ThreadSet;
import io.quorate.runtime.host.thread.CoarseTimer;
import io.quorate.runtime.host.thread.PassQueue;
import io.quorate.runtime.host.thread.SerialLane;
import io.quorate.runtime.host.thread.WorkerPool;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The production {@link LaneSource}: one pool of threads for each kind of lane, and one timer. */
final class LanePools implements LaneSource {
    private static final int LOOP_THREADS_MAX = 4;
    private static final int BLOCKING_LOOP_THREADS = 3;
    private static final int STORAGE_THREADS = 2;

    /**
     * Two more threads than the number of snapshots that may be written at once, so that threads
     * remain for snapshots received from peers.
     */
    private static final int BACKGROUND_THREADS = NodeBudget.SNAPSHOTS_MAX + 2;

    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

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
                pool(
                        "loop",
                        Math.min(LOOP_THREADS_MAX, Runtime.getRuntime().availableProcessors()));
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
        return new PooledLanes(false);
    }

    @Override
    public Lanes blockingLanes() {
        return new PooledLanes(true);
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

    private final class PooledLanes implements Lanes {
        private final boolean mayBlock;
        private final SerialLane loop;
        private final SerialLane applyLane = new SerialLane(applyPasses.newLane());
        private final SerialLane storageLane = new SerialLane(storage);
        private final SerialLane backgroundLane = new SerialLane(background);
        private volatile boolean isApplyAbandoned;

        PooledLanes(boolean mayBlock) {
            this.mayBlock = mayBlock;
            this.loop = new SerialLane(mayBlock ? blockingLoops : loopPasses.newLane());
        }

        @Override
        public void loop(Runnable task) {
            loop.execute(task);
        }

        @Override
        public void loopHere(Runnable task) {
            loop.runUnlessClosed(task);
        }

        @Override
        public void loopAfter(long delayNanos, Runnable task) {
            timer.schedule(
                    delayNanos,
                    mayBlock ? () -> loop.execute(task) : () -> loop.executeHereIfIdle(task));
        }

        @Override
        public void apply(Runnable task) {
            applyLane.execute(task);
        }

        @Override
        public void storage(Runnable task) {
            storageLane.execute(task);
        }

        @Override
        public void background(Runnable task) {
            backgroundLane.execute(task);
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public boolean hasThreads() {
            return true;
        }

        @Override
        public void abandonApply() {
            isApplyAbandoned = true;
        }

        @Override
        public void close() {
            List<SerialLane> all = List.of(loop, applyLane, storageLane, backgroundLane);
            all.forEach(SerialLane::close);
            long deadline = System.nanoTime() + CLOSE_NANOS;
            all.stream()
                    .filter(lane -> !(isApplyAbandoned && lane.equals(applyLane)))
                    .forEach(lane -> lane.awaitEnd(deadline));
        }
    }
}
