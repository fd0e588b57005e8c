package io.quorate.simulation.remote;

import io.quorate.client.group.ClientHost;
import io.quorate.client.group.Connection;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/** Runs a remote client in a simulated process, with which it pauses and crashes. */
record SimClientHost(SimHost process, Links links, SimRandom dice) implements ClientHost {

    @Override
    public void execute(Runnable task) {
        process.lanes().loop(task);
    }

    @Override
    public void runCallback(Runnable callback) {
        process.lanes().loop(callback);
    }

    @Override
    public Runnable after(long delayNanos, Runnable task) {
        AtomicBoolean isCancelled = new AtomicBoolean();
        process.after(Math.max(0, delayNanos), () -> {
            if (!isCancelled.get()) {
                task.run();
            }
        });
        return () -> isCancelled.set(true);
    }

    @Override
    public long nanoTime() {
        return process.nanoTime();
    }

    @Override
    public RandomGenerator random() {
        return dice::nextLong;
    }

    @Override
    public boolean mayCall(String endpoint) {
        return true;
    }

    @Override
    public Connection connect(String endpoint) {
        return new SimConnection(process, links, dice, endpoint);
    }

    @Override
    public void close() {}
}
