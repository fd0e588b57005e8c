package io.quorate.server.digest;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.digest.DigestPositions;
import io.quorate.runtime.digest.StateHash;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Digests of a replica's state at positions that callers name ahead of time. Thread-safe. */
public final class RequestedDigests implements DigestPositions {

    /** One that is being hashed, and one more. Each holds a view of the state. */
    private static final int OPEN_MAX = 2;

    private final Supplier<StateSnapshot> state;
    private final Executor worker;
    private final Semaphore open = new Semaphore(OPEN_MAX);
    private final TreeMap<Long, CompletableFuture<Optional<Bytes>>> waiting = new TreeMap<>();

    /** @param state takes a view of the present state; equal states must write equal bytes */
    public RequestedDigests(Supplier<StateSnapshot> state, Executor worker) {
        this.state = state;
        this.worker = worker;
    }

    /**
     * The digest at a position; empty if too many are open, or after {@link #giveUp}. The caller must call that in
     * time, since the position may have passed, or never come.
     */
    public synchronized CompletionStage<Optional<Bytes>> at(long position) {
        CompletableFuture<Optional<Bytes>> digest = waiting.get(position);
        if (digest == null) {
            if (!open.tryAcquire()) {
                return CompletableFuture.completedStage(Optional.empty());
            }
            digest = new CompletableFuture<>();
            digest.whenComplete((value, failure) -> open.release());
            waiting.put(position, digest);
        }
        return digest;
    }

    /** Ends the wait for a position, unless it was reached. */
    public void giveUp(long position) {
        take(position).ifPresent(digest -> digest.complete(Optional.empty()));
    }

    private synchronized Optional<CompletableFuture<Optional<Bytes>>> take(long position) {
        return Optional.ofNullable(waiting.remove(position));
    }

    @Override
    public synchronized long lastUpTo(long position) {
        return Objects.requireNonNullElse(waiting.floorKey(position), 0L);
    }

    @Override
    public synchronized long firstAfter(long position) {
        return Objects.requireNonNullElse(waiting.higherKey(position), Long.MAX_VALUE);
    }

    @Override
    public void reached(long position) {
        take(position).ifPresent(this::start);
    }

    private void start(CompletableFuture<Optional<Bytes>> digest) {
        StateSnapshot view = state.get();
        try {
            worker.execute(() -> hash(view, digest));
        } catch (RejectedExecutionException e) {
            view.close();
            digest.completeExceptionally(new ConsensusError.Closed().asException());
        }
    }

    private static void hash(StateSnapshot view, CompletableFuture<Optional<Bytes>> digest) {
        try (view) {
            digest.complete(Optional.of(new StateHash(true).of(view::writeTo).digest()));
        } catch (IOException | RuntimeException e) {
            digest.completeExceptionally(e);
        }
    }
}
