package io.quorate.simulation.counts;

import io.quorate.runtime.host.LaneSource;
import io.quorate.runtime.host.thread.PassQueue;
import io.quorate.runtime.host.thread.SerialLane;
import io.quorate.runtime.platform.Lanes;
import java.util.List;
import java.util.concurrent.Executor;

/** The lanes of a node, made of the same parts as in production, on {@link CountedThreads}. */
final class CountedLanes implements LaneSource {

    private final CountedThreads threads;
    private final PassQueue loopPasses;
    private final PassQueue applyPasses;

    CountedLanes(CountedThreads threads) {
        this.threads = threads;
        this.loopPasses = threads.newPasses();
        this.applyPasses = threads.newPasses();
    }

    @Override
    public Lanes lanes() {
        return new OfOwner(loopPasses.newLane(), false);
    }

    @Override
    public Lanes blockingLanes() {
        return new OfOwner(threads, true);
    }

    @Override
    public Lanes ownLanes(String purpose) {
        return blockingLanes();
    }

    @Override
    public void close() {}

    private final class OfOwner implements Lanes {
        private final SerialLane loop;
        private final SerialLane apply = new SerialLane(applyPasses.newLane());
        private final SerialLane background = new SerialLane(threads);
        private final boolean mayBlock;

        OfOwner(Executor loops, boolean mayBlock) {
            this.loop = new SerialLane(loops);
            this.mayBlock = mayBlock;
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
            threads.schedule(delayNanos, mayBlock ? () -> loop.execute(task) : () -> loop.executeHereIfIdle(task));
        }

        @Override
        public void apply(Runnable task) {
            apply.execute(task);
        }

        @Override
        public void background(Runnable task) {
            background.execute(task);
        }

        @Override
        public long nanoTime() {
            return threads.nanoTime();
        }

        @Override
        public void close() {
            List.of(loop, apply, background).forEach(SerialLane::close);
        }
    }
}
