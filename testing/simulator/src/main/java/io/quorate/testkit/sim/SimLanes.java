package io.quorate.testkit.sim;

import io.quorate.runtime.platform.Lanes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;

/** The serial executors of one process. They run in virtual time, measured by the node's own clock. */
final class SimLanes implements Lanes {

    private final ComputerProcess process;
    private final World world;
    private final SimRandom random;
    private final Lane loop;
    private final Lane apply;
    private final Lane storage;
    private final Lane background;
    private final Lane disk;
    private boolean closed;

    SimLanes(ComputerProcess process, World world, SimRandom random) {
        this.process = process;
        this.world = world;
        this.random = random;
        long task = world.taskNanos;
        loop = new Lane(task);
        apply = new Lane(2 * task);
        storage = new Lane(20 * task);
        background = new Lane(20 * task);
        disk = new Lane(world.swarm.syncNanos);
    }

    @Override
    public void loop(Runnable task) {
        loop.submit(task);
    }

    @Override
    public void loopAfter(long delayNanos, Runnable task) {
        // Rounded up, so that the task is not too early by the node's own clock.
        long delay = (long) (delayNanos / process.computer().clockRate()) + 2;
        world.timeline.after(delay, () -> loop.begin(task));
    }

    @Override
    public void apply(Runnable task) {
        // A task that the background lane submits is always the installation of a snapshot, so add
        // the simulated duration of an installation.
        long installNanos = background.running ? process.computer().installNanos() : 0;
        apply.submit(task, installNanos + process.computer().hangNanos());
    }

    @Override
    public void applyBatch(int commands, LongConsumer task) {
        long cost = commands * world.commandNanos;
        apply.submit(
                () -> task.accept(nanoTime() - cost), cost + process.computer().hangNanos());
    }

    @Override
    public void storage(Runnable task) {
        storage.submit(task, process.computer().fileDelayNanos());
    }

    @Override
    public void background(Runnable task) {
        background.submit(task, process.computer().fileDelayNanos());
    }

    /** Runs a task on the lane on which the write-ahead log writes and syncs. */
    void disk(Runnable task) {
        disk.submit(task, process.computer().syncDelayNanos());
    }

    @Override
    public long nanoTime() {
        return (long) (world.timeline.now() * process.computer().clockRate());
    }

    @Override
    public void close() {
        closed = true;
    }

    private record Task(Runnable action, long extraNanos) {}

    /** A serial executor in which each task takes a random amount of virtual time. */
    private final class Lane {

        private final long taskNanos;
        private final Deque<Task> waiting = new ArrayDeque<>();
        private final Runnable next = this::runNext;
        private boolean busy;
        private boolean running;

        Lane(long taskNanos) {
            this.taskNanos = taskNanos;
        }

        void submit(Runnable task) {
            submit(task, 0);
        }

        void submit(Runnable task, long extraNanos) {
            if (closed || process.isDead()) {
                return;
            }
            waiting.addLast(new Task(task, extraNanos));
            if (!busy) {
                busy = true;
                schedule();
            }
        }

        /** Runs {@code task} at once if no other task runs or waits. */
        void begin(Runnable task) {
            if (busy || process.isPaused()) {
                submit(task);
            } else if (!closed) {
                process.run(task);
            }
        }

        private void schedule() {
            world.timeline.after(
                    1 + random.exponential(taskNanos) + waiting.getFirst().extraNanos(), next);
        }

        private void runNext() {
            if (closed || process.isDead()) {
                return;
            }
            long resumes = process.computer().pausedUntil();
            if (resumes > world.timeline.now()) {
                world.timeline.at(resumes, next);
                return;
            }
            running = true;
            process.run(waiting.removeFirst().action());
            running = false;
            busy = !waiting.isEmpty();
            if (busy) {
                schedule();
            }
        }
    }
}
