package io.quorate.kv.protocol.batch;

import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Runs tasks one at a time, as an event loop does. Any thread may submit tasks. */
public interface CallLoop extends Executor {

    /** Runs a task after a delay, unless the returned future is cancelled before. */
    Future<?> schedule(Runnable task, long delay, TimeUnit unit);

    /** The monotonic clock by which delays are measured. */
    long nanoTime();

    /** See {@link io.quorate.kv.protocol.KvNode#runningCall}. Calls wait for a long one without a timeout. */
    default long callBeingApplied() {
        return 0;
    }

    /** The loop of an executor that has one thread. */
    static CallLoop of(ScheduledExecutorService executor, LongSupplier nanoTime) {
        return of(executor, nanoTime, () -> 0);
    }

    /** The loop of an executor that has one thread, at a node that reports its {@link #callBeingApplied}. */
    static CallLoop of(ScheduledExecutorService executor, LongSupplier nanoTime, LongSupplier runningCall) {
        return new CallLoop() {
            @Override
            public long callBeingApplied() {
                return runningCall.getAsLong();
            }

            @Override
            public void execute(Runnable task) {
                executor.execute(task);
            }

            @Override
            public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
                return executor.schedule(task, delay, unit);
            }

            @Override
            public long nanoTime() {
                return nanoTime.getAsLong();
            }
        };
    }
}
