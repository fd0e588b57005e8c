package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Replica;
import io.quorate.api.StateComparison;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for conditions. The pauses grow with the wait, so a long one takes few checks. */
final class Polling {
    private static final long PAUSE_MIN = Duration.ofMillis(1).toNanos();
    private static final long PAUSE_MAX = Duration.ofMillis(50).toNanos();
    private static final long PATIENCE = Duration.ofMinutes(3).toNanos();

    private Polling() {}

    static void await(BooleanSupplier condition) {
        await("a condition", condition);
    }

    /** Asks again while a member is too slow to answer, and fails at once if a state differs. */
    static void awaitEqualStates(Replica replica) {
        await("the digests of all members", () -> {
            StateComparison states =
                    replica.admin().digest().toCompletableFuture().join();
            assertThat(states.differing()).as("%s", states).isEmpty();
            return states.isEqual();
        });
    }

    static void await(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - start;
            if (waited > PATIENCE || Thread.currentThread().isInterrupted()) {
                throw new AssertionError("waited in vain for " + what);
            }
            LockSupport.parkNanos(Math.min(PAUSE_MAX, PAUSE_MIN + waited / 4));
        }
    }
}
