package io.quorate.runtime.poll;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.OpenResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Repeats attempts until one has a result, on a group's loop lane. A poll also ends when an attempt fails, or when its
 * future is completed or cancelled. It fails with a {@link ConsensusException}. Thread-safe.
 */
public final class Polls implements AutoCloseable {

    private record Poll<T>(Supplier<CompletionStage<Optional<T>>> attempt, CompletableFuture<T> result) {}

    private final Lanes lanes;
    private final Duration pause;
    private final int countMax;
    private final Alarm alarm;
    private final OpenResults results = new OpenResults();
    private List<Poll<?>> waiting = new ArrayList<>();

    /**
     * @param pause the longest time between two attempts
     * @param countMax how many polls may wait for their next attempt
     */
    public Polls(Lanes lanes, Duration pause, int countMax) {
        this.lanes = lanes;
        this.pause = pause;
        this.countMax = countMax;
        this.alarm = new Alarm(lanes, this::attemptAll);
    }

    public long nanoTime() {
        return lanes.nanoTime();
    }

    public Duration pause() {
        return pause;
    }

    public int countMax() {
        return countMax;
    }

    public ConsensusException overloaded() {
        return new ConsensusError.Overloaded("the number of waiting commands", countMax).asException();
    }

    /** The failure of a stage, as callers get it. */
    public static ConsensusException failureOf(Throwable failure) {
        return FutureFailure.of(failure) instanceof ConsensusException known
                ? known
                : new ConsensusException(PeerCalls.errorOf(failure), failure);
    }

    /** Repeats {@code check}, which gets the nanoseconds waited, while its result is empty. */
    public <T> CompletableFuture<T> until(LongFunction<Optional<T>> check) {
        long since = nanoTime();
        return start(() -> CompletableFuture.completedFuture(check.apply(nanoTime() - since)));
    }

    /**
     * Repeats an asynchronous attempt while its result is empty.
     *
     * @param timedOut creates the failure, if the timeout has passed after an attempt
     */
    public <T> CompletableFuture<T> until(
            Duration timeout, Supplier<CompletionStage<Optional<T>>> attempt, Supplier<ConsensusException> timedOut) {
        long startNanos = nanoTime();
        return until(timeout, () -> startNanos, attempt, timedOut);
    }

    /** The same, with a timeout that counts from a time which may move, such as that of the last progress. */
    public <T> CompletableFuture<T> until(
            Duration timeout,
            LongSupplier sinceNanos,
            Supplier<CompletionStage<Optional<T>>> attempt,
            Supplier<ConsensusException> timedOut) {
        return start(() -> attempt.get().thenApply(value -> {
            if (value.isEmpty() && nanoTime() - sinceNanos.getAsLong() >= timeout.toNanos()) {
                throw timedOut.get();
            }
            return value;
        }));
    }

    private <T> CompletableFuture<T> start(Supplier<CompletionStage<Optional<T>>> attempt) {
        CompletableFuture<T> result = results.add(new CompletableFuture<>());
        attempt(new Poll<>(attempt, result));
        return result;
    }

    private <T> void attempt(Poll<T> poll) {
        if (poll.result.isDone()) {
            return;
        }
        CompletableFuture.completedFuture(poll.attempt)
                .thenCompose(Supplier::get)
                .whenComplete((value, failure) -> {
                    if (failure != null) {
                        poll.result.completeExceptionally(failureOf(failure));
                    } else if (value.isPresent()) {
                        poll.result.complete(value.get());
                    } else if (!postpone(poll)) {
                        poll.result.completeExceptionally(overloaded());
                    }
                });
    }

    private synchronized boolean postpone(Poll<?> poll) {
        if (waiting.size() >= countMax) {
            return false;
        }
        waiting.add(poll);
        alarm.ringWithin(pause.toNanos());
        return true;
    }

    private void attemptAll() {
        List<Poll<?>> due;
        synchronized (this) {
            due = waiting;
            waiting = new ArrayList<>();
        }
        due.forEach(this::attempt);
    }

    /** Fails the open polls and all later ones. */
    public void fail(ConsensusError error) {
        results.failAll(error);
    }

    @Override
    public void close() {
        fail(new ConsensusError.Closed());
    }
}
