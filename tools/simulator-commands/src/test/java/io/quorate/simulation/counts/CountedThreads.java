package io.quorate.simulation.counts;

import io.quorate.runtime.host.thread.PassQueue;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Plays all threads of some nodes on the calling one, in virtual time, and counts each task that is handed to one. A
 * task takes no time, and the tasks run in the order of their arrival.
 */
final class CountedThreads implements Executor {

    /** The timers that end within this time share a wake-up, as those of a node do. */
    private static final long SLOT_NANOS = 2_000_000;

    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final TreeMap<Long, List<Runnable>> timers = new TreeMap<>();
    private long nanos;
    private long handOvers;

    @Override
    public void execute(Runnable task) {
        handOvers++;
        tasks.add(task);
    }

    void schedule(long delayNanos, Runnable task) {
        timers.computeIfAbsent(((nanos + delayNanos) / SLOT_NANOS + 1) * SLOT_NANOS, slot -> new ArrayList<>())
                .add(task);
    }

    PassQueue newPasses() {
        return new PassQueue(this, task -> schedule(PassQueue.WATCH_PERIOD.toNanos(), task), this::nanoTime);
    }

    long nanoTime() {
        return nanos;
    }

    long handOvers() {
        return handOvers;
    }

    /** Runs all tasks, and lets time pass only while the goal is not reached. */
    void runUntil(String what, BooleanSupplier goal) {
        long deadline = nanos + TimeUnit.MINUTES.toNanos(1);
        runTasks();
        while (!goal.getAsBoolean()) {
            if (nanos > deadline) {
                throw new AssertionError("waited in vain for " + what);
            }
            fireNextTimers();
        }
    }

    void pass(Duration time) {
        long end = nanos + time.toNanos();
        runTasks();
        while (timers.firstKey() <= end) {
            fireNextTimers();
        }
        nanos = end;
    }

    private void fireNextTimers() {
        Map.Entry<Long, List<Runnable>> due = timers.pollFirstEntry();
        nanos = due.getKey();
        execute(() -> Burst.run(() -> due.getValue().forEach(Runnable::run)));
        runTasks();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }
}
