package io.quorate.runtime.admission;

import io.quorate.api.Burst;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.api.support.OverloadDetector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the single attempts that callers make. Those beyond the {@link SendWindow} wait in order,
 * and the {@link OverloadDetector} refuses an overload. Thread-safe.
 *
 * <p>Invariant: an attempt that is refused here has not begun, and never will.
 *
 * @param <T> the result of an attempt
 */
public final class AdmissionQueue<T> {

    private final class Attempt {
        final Supplier<CompletionStage<T>> start;
        final int bytes;
        final long arrivedNanos = nanoTime.getAsLong();
        final CompletableFuture<T> result = new CompletableFuture<>();

        /** The window that counts it, once it has begun. */
        @Nullable SendWindow sentIn;

        Attempt(Supplier<CompletionStage<T>> start, int bytes) {
            this.start = start;
            this.bytes = bytes;
        }

        void enter(SendWindow present) {
            sentIn = present;
            present.onSent(bytes);
        }
    }

    private final ConsensusEngine engine;
    private final LongSupplier nanoTime;
    private final EngineLimits limits;
    private final BiPredicate<T, @Nullable Throwable> wasApplied;

    // The following fields are guarded by this.
    private SendWindow window;
    private final OverloadDetector detector;
    private final PendingLimit pending;
    private final Deque<Attempt> waiting = new ArrayDeque<>();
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
        this.engine = engine;
        this.nanoTime = nanoTime;
        this.limits = limits;
        this.wasApplied = wasApplied;
        this.window = new SendWindow(engine);
        this.detector = new OverloadDetector(limits.proposalTimeout(), nanoTime);
        this.pending = pending;
    }

    /**
     * Calls {@code start} at once or later, and returns its result. Without that call, the stage
     * fails with {@link ConsensusError.Overloaded}.
     */
    public CompletionStage<T> pass(int bytes, Supplier<CompletionStage<T>> start) {
        Attempt attempt = new Attempt(start, bytes);
        synchronized (this) {
            ConsensusError refusal =
                    detector.admits(waiting.size())
                            ? pending.add(bytes)
                            : PendingLimit.overloaded(detector);
            if (refusal != null) {
                detector.onFull();
                return CompletableFuture.failedStage(refusal.asException());
            }
            if (isDraining || !waiting.isEmpty() || !hasRoom(attempt.arrivedNanos)) {
                waiting.addLast(attempt);
                return attempt.result;
            }
            attempt.enter(window);
        }
        begin(attempt);
        return attempt.result;
    }

    /** As {@link SendWindow#onResult}. */
    public synchronized void onResult(int bytes) {
        window.onResult(bytes);
    }

    /** Stops counting the attempts in flight, which a former leader may never answer. */
    public void onLeaderChanged() {
        synchronized (this) {
            window = new SendWindow(engine);
            if (isDraining) {
                return;
            }
            isDraining = true;
        }
        Burst.run(this::drain);
    }

    private boolean hasRoom(long nowNanos) {
        window.refresh();
        return window.hasRoom(nowNanos);
    }

    private void begin(Attempt attempt) {
        CompletionStage<T> begun;
        try {
            begun = attempt.start.get();
        } catch (RuntimeException e) {
            begun = CompletableFuture.failedStage(e);
        }
        begun.whenComplete((value, failure) -> {
            onEnded(attempt, wasApplied.test(value, failure));
            if (failure == null) {
                attempt.result.complete(value);
            } else {
                attempt.result.completeExceptionally(failure);
            }
        });
    }

    private void onEnded(Attempt attempt, boolean hasSucceeded) {
        long now = nanoTime.getAsLong();
        List<Attempt> refused;
        ConsensusError overloaded;
        boolean drains;
        synchronized (this) {
            pending.remove(attempt.bytes);
            int excess = 0;
            SendWindow sentIn = Objects.requireNonNull(attempt.sentIn);
            if (hasSucceeded) {
                sentIn.onSucceeded(attempt.bytes, now);
                excess = detector.onSucceeded(1, waiting.size(), waitedNanos(now), now);
            } else {
                sentIn.onFailed(attempt.bytes);
            }
            if (waiting.isEmpty()) {
                return;
            }
            refused = takeRefused(excess, now);
            overloaded = PendingLimit.overloaded(detector);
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
    private List<Attempt> takeRefused(int newest, long nowNanos) {
        List<Attempt> refused = new ArrayList<>();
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
        for (Attempt next = takeNext(); next != null; next = takeNext()) {
            begin(next);
        }
    }

    private synchronized @Nullable Attempt takeNext() {
        isDraining = !waiting.isEmpty() && hasRoom(nanoTime.getAsLong());
        if (!isDraining) {
            return null;
        }
        waiting.getFirst().enter(window);
        return waiting.removeFirst();
    }
}
