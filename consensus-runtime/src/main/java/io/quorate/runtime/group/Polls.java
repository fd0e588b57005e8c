package io.quorate.runtime.group;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.host.Lanes;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.OpenResults;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats asynchronous attempts until one has a result, on a group's loop lane. */
final class Polls implements AutoCloseable {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Lanes lanes;
    private final OpenResults results = new OpenResults();

    Polls(Lanes lanes) {
        this.lanes = lanes;
    }

    long nanoTime() {
        return lanes.nanoTime();
    }

    /**
     * Repeats {@code attempt} while its result is empty. The poll ends when an attempt fails, or
     * when the returned future is completed or cancelled.
     *
     * @param timedOut creates the failure, if the timeout has passed after an attempt
     */
    <T> CompletableFuture<T> until(
            Duration timeout,
            Supplier<CompletionStage<Optional<T>>> attempt,
            Supplier<ConsensusException> timedOut) {
        CompletableFuture<T> result = results.add(new CompletableFuture<>());
        new Poll<>(result, attempt, lanes.nanoTime() + timeout.toNanos(), timedOut).run();
        return result;
    }

    private final class Poll<T> implements Runnable {
        private final CompletableFuture<T> result;
        private final Supplier<CompletionStage<Optional<T>>> attempt;
        private final long deadlineNanos;
        private final Supplier<ConsensusException> timedOut;

        Poll(
                CompletableFuture<T> result,
                Supplier<CompletionStage<Optional<T>>> attempt,
                long deadlineNanos,
                Supplier<ConsensusException> timedOut) {
            this.result = result;
            this.attempt = attempt;
            this.deadlineNanos = deadlineNanos;
            this.timedOut = timedOut;
        }

        @Override
        public void run() {
            if (!result.isDone()) {
                CompletableFuture.completedFuture(attempt)
                        .thenCompose(Supplier::get)
                        .whenComplete(this::onOutcome);
            }
        }

        private void onOutcome(Optional<T> value, @Nullable Throwable failure) {
            if (failure != null) {
                result.completeExceptionally(
                        failure.getCause() instanceof ConsensusException known
                                ? known
                                : new ConsensusException(PeerCalls.errorOf(failure), failure));
            } else if (value.isPresent()) {
                result.complete(value.get());
            } else if (lanes.nanoTime() - deadlineNanos >= 0) {
                result.completeExceptionally(timedOut.get());
            } else {
                lanes.loopAfter(PAUSE_NANOS, this);
            }
        }
    }

    /** Fails all polls with {@link ConsensusError.Closed}. */
    @Override
    public void close() {
        results.failAll(new ConsensusError.Closed());
    }
}
