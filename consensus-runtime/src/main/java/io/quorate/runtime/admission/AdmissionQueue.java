package io.quorate.runtime.admission;

import io.quorate.api.Burst;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.api.support.Backlog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the single attempts that callers make at a leader. Those beyond the {@link SendWindow}
 * wait in order, and the {@link Backlog} refuses an overload. Thread-safe.
 *
 * <p>Invariant: an attempt that is refused here has not begun, and never will.
 *
 * @param <T> the result of an attempt
 */
public final class AdmissionQueue<T> {

    private record Attempt<T>(
            Supplier<CompletionStage<T>> start,
            int bytes,
            long arrivedNanos,
            CompletableFuture<T> result) {}

    private final LongSupplier nanoTime;
    private final EngineLimits limits;
    private final BiPredicate<T, @Nullable Throwable> wasApplied;

    // The following fields are guarded by this.
    private final SendWindow window;
    private final Backlog backlog;
    private final PendingLimit pending;
    private final Deque<Attempt<T>> waiting = new ArrayDeque<>();
    private boolean isDraining;

    /**
     * @param wasApplied whether an attempt with this result or failure has passed the state machine
     */
    public AdmissionQueue(
            ConsensusEngine engine,
            EngineLimits limits,
            PendingLimit pending,
            LongSupplier nanoTime,
            BiPredicate<T, @Nullable Throwable> wasApplied) {
        this.nanoTime = nanoTime;
        this.limits = limits;
        this.wasApplied = wasApplied;
        this.window = new SendWindow(engine);
        this.backlog = new Backlog(limits.proposalTimeout(), nanoTime);
        this.pending = pending;
    }

    /**
     * Calls {@code start} at once or later, and returns its result. Without that call, the stage
     * fails with {@link ConsensusError.Overloaded}.
     */
    public CompletionStage<T> pass(int bytes, Supplier<CompletionStage<T>> start) {
        Attempt<T> attempt =
                new Attempt<>(start, bytes, nanoTime.getAsLong(), new CompletableFuture<>());
        synchronized (this) {
            ConsensusError refusal =
                    backlog.admits(waiting.size())
                            ? pending.add(bytes)
                            : PendingLimit.overloaded(backlog);
            if (refusal != null) {
                backlog.onFull();
                return CompletableFuture.failedStage(refusal.asException());
            }
            if (isDraining || !waiting.isEmpty() || !hasRoom(attempt.arrivedNanos)) {
                waiting.addLast(attempt);
                return attempt.result;
            }
            window.onSent(bytes);
        }
        begin(attempt);
        return attempt.result;
    }

    private boolean hasRoom(long nowNanos) {
        window.refresh();
        return window.hasRoom(nowNanos);
    }

    private void begin(Attempt<T> attempt) {
        CompletionStage<T> begun;
        try {
            begun = attempt.start.get();
        } catch (RuntimeException e) {
            begun = CompletableFuture.failedStage(e);
        }
        begun.whenComplete(
                (value, failure) -> {
                    onEnded(attempt, wasApplied.test(value, failure));
                    if (failure == null) {
                        attempt.result.complete(value);
                    } else {
                        attempt.result.completeExceptionally(failure);
                    }
                });
    }

    private void onEnded(Attempt<T> attempt, boolean hasSucceeded) {
        long now = nanoTime.getAsLong();
        List<Attempt<T>> refused;
        ConsensusError overloaded;
        boolean drains;
        synchronized (this) {
            pending.remove(attempt.bytes);
            int excess = 0;
            if (hasSucceeded) {
                window.onSucceeded(attempt.bytes, now);
                excess = backlog.onSucceeded(1, waiting.size(), waitedNanos(now), now);
            } else {
                window.onFailed(attempt.bytes);
            }
            if (waiting.isEmpty()) {
                return;
            }
            refused = takeRefused(excess, now);
            overloaded = PendingLimit.overloaded(backlog);
            drains = !isDraining;
            isDraining = true;
        }
        if (drains) {
            Burst.run(this::drain);
        }
        refused.forEach(each -> each.result.completeExceptionally(overloaded.asException()));
    }

    private long waitedNanos(long nowNanos) {
        return waiting.isEmpty() ? 0 : nowNanos - waiting.getFirst().arrivedNanos;
    }

    /** Removes the newest attempts, and those that have waited for their whole timeout. */
    private List<Attempt<T>> takeRefused(int newest, long nowNanos) {
        List<Attempt<T>> refused = new ArrayList<>();
        while (refused.size() < newest) {
            refused.add(waiting.removeLast());
        }
        while (waitedNanos(nowNanos) >= limits.proposalTimeout().toNanos()) {
            refused.add(waiting.removeFirst());
        }
        refused.forEach(each -> pending.remove(each.bytes));
        return refused;
    }

    /** One thread drains at a time, so attempts that fail at once cause no recursion. */
    private void drain() {
        for (Attempt<T> next = takeNext(); next != null; next = takeNext()) {
            begin(next);
        }
    }

    private synchronized @Nullable Attempt<T> takeNext() {
        isDraining = !waiting.isEmpty() && hasRoom(nanoTime.getAsLong());
        if (!isDraining) {
            return null;
        }
        window.onSent(waiting.getFirst().bytes);
        return waiting.removeFirst();
    }
}
