package io.quorate.runtime.host;

import io.quorate.runtime.host.thread.SerialLane;
import io.quorate.runtime.platform.Lanes;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Lanes on threads that they share with other lanes. Internal.
 *
 * @hidden
 */
public final class PooledLanes implements Lanes {
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Runs a task on the loop lane after a delay. Internal.
     *
     * @hidden
     */
    public interface Timer {
        void loopAfter(long delayNanos, Runnable task);
    }

    /**
     * The threads of the three lanes beside the loop. Internal.
     *
     * @hidden
     */
    public record Pools(Executor apply, Executor storage, Executor background) {}

    private final SerialLane loop;
    private final Timer timer;
    private final SerialLane applyLane;
    private final SerialLane storageLane;
    private final SerialLane backgroundLane;
    private final Runnable onClosed;
    private volatile boolean isApplyAbandoned;

    /** @param onClosed runs at the end of each call of {@link #close} */
    public PooledLanes(SerialLane loop, Timer timer, Pools pools, Runnable onClosed) {
        this.loop = loop;
        this.timer = timer;
        this.applyLane = new SerialLane(pools.apply());
        this.storageLane = new SerialLane(pools.storage());
        this.backgroundLane = new SerialLane(pools.background());
        this.onClosed = onClosed;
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
        timer.loopAfter(delayNanos, task);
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
        onClosed.run();
    }
}
