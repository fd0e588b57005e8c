package io.quorate.simulation.server;

import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.server.thread.Scheduler;
import io.quorate.testkit.sim.SimHost;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The timers and clocks of a simulated process, for the server and for its front ends. */
public final class HostScheduler implements Scheduler, CallLoop {
    /** What a right wall clock shows when a world begins. */
    public static final long START_MILLIS = 1_700_000_000_000L;

    private final SimHost host;
    private final LongSupplier clockErrorMillis;

    public HostScheduler(SimHost host, LongSupplier clockErrorMillis) {
        this.host = host;
        this.clockErrorMillis = clockErrorMillis;
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        host.after(TimeUnit.MILLISECONDS.toNanos(delayMillis), task);
    }

    @Override
    public void blocking(Runnable task) {
        after(1, task);
    }

    @Override
    public void execute(Runnable task) {
        host.after(0, task);
    }

    @Override
    public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
        CompletableFuture<Void> timer = new CompletableFuture<>();
        host.after(unit.toNanos(delay), () -> {
            if (timer.complete(null)) {
                task.run();
            }
        });
        return timer;
    }

    @Override
    public long nanoTime() {
        return host.nanoTime();
    }

    @Override
    public long wallMillis() {
        return START_MILLIS + host.worldMillis() + clockErrorMillis.getAsLong();
    }
}
