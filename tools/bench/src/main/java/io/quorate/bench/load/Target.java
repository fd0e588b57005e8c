package io.quorate.bench.load;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The system under test, as a source of asynchronous operations for a {@link Load}. */
public interface Target {

    /** A target whose operations return futures. A failed future aborts the load. */
    static Target of(Supplier<CompletableFuture<Outcome>> operation) {
        return call -> call.follow(operation.get());
    }

    /**
     * Begins an operation without blocking. Called by many threads.
     *
     * @return the outcome if it is already known; otherwise null, and the target passes the outcome to
     *     {@link Load.Call#complete} later
     */
    @Nullable
    Outcome begin(Load.Call call);

    /**
     * Waits until the target can serve, for example by finding the leader. Called before the first operation and after
     * failed ones.
     *
     * @throws IllegalStateException on a timeout
     */
    default void awaitReady() throws InterruptedException {}

    /** Sends the operations that the target has buffered. Called before the load's thread waits. */
    default void flush() {}

    /** How long a load waits for an outcome. Most targets time out their operations themselves. */
    default Duration timeout() {
        return Duration.ofDays(1);
    }

    /** The CPU time of the target's processes and of this one; 0 if unknown. */
    default long cpuNanos() {
        return 0;
    }

    /** What all nodes together have done so far. */
    default Work work() {
        return Work.UNKNOWN;
    }

    /** The target's state, for error messages. */
    default String describe() {
        return "";
    }
}
