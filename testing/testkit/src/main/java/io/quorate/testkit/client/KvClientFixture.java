package io.quorate.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The base of the kits for client protocols: creates clients, and waits for their results. */
abstract class KvClientFixture {

    /** The protocol under test. */
    protected abstract KvProtocol protocol();

    /**
     * Whether to run the optional checks too: the wording of the client's own errors. The default is false, since a
     * correct implementation need not pass them.
     */
    protected boolean runsOptionalChecks() {
        return false;
    }

    /** An optional check that the message of an exception contains all of {@code parts}. */
    final Consumer<Throwable> mentions(String... parts) {
        return failure -> {
            if (runsOptionalChecks()) {
                assertThat(failure).hasMessageContainingAll(parts);
            }
        };
    }

    /** An optional check that an exception has exactly this message. */
    final Consumer<Throwable> hasExactly(String message) {
        return failure -> {
            if (runsOptionalChecks()) {
                assertThat(failure).hasMessage(message);
            }
        };
    }

    final KvClient client(Duration timeout, String... endpoints) {
        return KvClient.create(new KvClientConfig(List.of(endpoints), timeout, true)
                .over(protocol().name()));
    }

    /** A test of what happens when a call's timeout expires at a certain point. */
    interface TimedScenario {
        /** Returns false, without a verdict, if the timeout expired before that point. */
        boolean run(Duration timeout) throws Exception;
    }

    /** Doubles the timeout until a scenario gets to its point, however slow the machine is. */
    static void withGrowingTimeout(TimedScenario scenario) throws Exception {
        for (long millis = 400; !scenario.run(Duration.ofMillis(millis)); millis *= 2) {
            assertThat(millis).as("a timeout that was too short for the test").isLessThan(20_000);
        }
    }

    static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    static Throwable failureOf(CompletableFuture<?> future) {
        try {
            throw new AssertionError("the call succeeded with " + get(future));
        } catch (ExecutionException e) {
            return Objects.requireNonNull(e.getCause());
        } catch (Exception e) {
            throw new AssertionError("the call did not complete", e);
        }
    }

    static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("timed out after 30 s").isLessThan(deadline);
            LockSupport.parkNanos(5_000_000);
        }
    }
}
