package io.quorate.runtime.admission;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.api.internal.OverloadDetector;
import io.quorate.support.ApplyCost;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits the single attempts that callers make. Those beyond the {@link SendWindow} wait in a {@link FairQueue}, and
 * the {@link OverloadDetector} refuses an overload. Thread-safe.
 *
 * <p>Invariant: an attempt that is refused here has not begun, and never will.
 *
 * @param <T> the result of an attempt
 */
public final class AdmissionQueue<T> {

    /** A caller's consecutive commands are cheaper together, so a turn may have several. */
    private static final int TURN_LENGTH_MAX = 64;

    /**
     * An overloaded queue may be this many times as long as the detector allows, so that each of many callers has a
     * place in it.
     */
    private static final int CROWD_FACTOR = 10;

    /** A further condition for an attempt to begin. It is asked with the queue's lock. */
    public interface Gate {
        Gate OPEN = (nowNanos, wake) -> true;

        /** Returns whether an attempt may begin. If not, it runs {@code wake} later, without the lock. */
        boolean tryPass(long nowNanos, Runnable wake);
    }

    private final class Attempt {
        final long caller;
        final Supplier<CompletionStage<T>> start;
        final int bytes;
        final long arrivedNanos = nanoTime.getAsLong();
        final CompletableFuture<T> result = new CompletableFuture<>();

        /** The window that counts it, once it has begun. */
        @Nullable
        SendWindow sentIn;

        Attempt(long caller, Supplier<CompletionStage<T>> start, int bytes) {
            this.caller = caller;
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
    private final Gate gate;
    private final Runnable wake = this::wake;
    private final BiPredicate<T, @Nullable Throwable> wasApplied;

    // The following fields are guarded by this.
    private SendWindow window;
    private final OverloadDetector detector;
    private final PendingLimit pending;
    private final FairQueue<Attempt> waiting = new FairQueue<>(attempt -> attempt.caller);
    private boolean isDraining;

    /** @param wasApplied whether an attempt with this result or failure has passed the state machine */
    public AdmissionQueue(
            ConsensusEngine engine,
            EngineLimits limits,
            PendingLimit pending,
            Gate gate,
            LongSupplier nanoTime,
            BiPredicate<T, @Nullable Throwable> wasApplied) {
        this.engine = engine;
        this.nanoTime = nanoTime;
        this.limits = limits;
        this.gate = gate;
        this.wasApplied = wasApplied;
        this.window = new SendWindow(engine);
        this.detector = new OverloadDetector(limits.proposalTimeout(), nanoTime);
        this.pending = pending;
    }

    /**
     * Calls {@code start} at once or later, and returns its result. Without that call, the stage fails with
     * {@link ConsensusError.Overloaded}.
     */
    public CompletionStage<T> pass(int bytes, Supplier<CompletionStage<T>> start) {
        return pass(0, bytes, start);
    }

    /** As the other method, for one of several callers, who get equal shares in an overload. */
    public CompletionStage<T> pass(long caller, int bytes, Supplier<CompletionStage<T>> start) {
        Attempt attempt = new Attempt(caller, start, bytes);
        synchronized (this) {
            ConsensusError refusal = isBelowShare(caller) || detector.admits(waiting.size())
                    ? pending.add(bytes)
                    : PendingLimit.overloaded(detector);
            if (refusal != null) {
                detector.onFull();
                return CompletableFuture.failedStage(refusal.asException());
            }
            if (isDraining || !waiting.isEmpty() || !hasRoom(attempt.arrivedNanos)) {
                waiting.add(attempt);
                return attempt.result;
            }
            attempt.enter(window);
        }
        begin(attempt);
        return attempt.result;
    }

    private boolean isBelowShare(long caller) {
        return !waiting.isEmpty()
                && waiting.size() < CROWD_FACTOR * (long) detector.lengthMax()
                && waiting.sizeOf(caller) < waiting.shareOf(detector.lengthMax());
    }

    /** Records the size of a result, which its session keeps until it is acknowledged. */
    public synchronized void onResult(int bytes) {
        window.results().onResult(bytes);
    }

    /** Stops counting the attempts in flight, which a former leader may never answer. */
    public void onLeaderChanged() {
        synchronized (this) {
            window = new SendWindow(engine);
        }
        wake();
    }

    private void wake() {
        synchronized (this) {
            if (isDraining) {
                return;
            }
            isDraining = true;
        }
        Burst.run(this::drain);
    }

    private boolean hasRoom(long nowNanos) {
        window.refresh();
        return window.hasRoom(nowNanos) && gate.tryPass(nowNanos, wake);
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
                if (excess == 0 && isOverloadedByCrowd(now)) {
                    excess = detector.onServerOverloaded(waiting.size(), now);
                }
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

    /**
     * Clients stop sending while they get no answers, so the queue of a crowd may stop growing far too long to be
     * served. The recent rate alone does not prove that, since the replica may be cold, or have paused.
     */
    private boolean isOverloadedByCrowd(long nowNanos) {
        return waiting.callers() > 1
                && detector.isHopeless(waiting.size(), waitedNanos(nowNanos), nowNanos)
                && ApplyCost.of(engine)
                        .filter(cost -> cost.exceeds(
                                waiting.size(), limits.proposalTimeout().toNanos() / 2))
                        .isPresent();
    }

    private long waitedNanos(long nowNanos) {
        return waiting.isEmpty() ? 0 : nowNanos - waiting.oldest().arrivedNanos;
    }

    /** Removes an excess of attempts, and those that have waited for their whole timeout. */
    private List<Attempt> takeRefused(int excess, long nowNanos) {
        List<Attempt> refused = new ArrayList<>();
        if (excess > 0) {
            refused.addAll(waiting.removeExcess(excess, CROWD_FACTOR * detector.lengthMax()));
        }
        while (waitedNanos(nowNanos) >= limits.proposalTimeout().toNanos()) {
            refused.add(waiting.removeOldest());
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
        Attempt next = waiting.removeNext(Math.min(TURN_LENGTH_MAX, waiting.shareOf(detector.lengthMax())));
        next.enter(window);
        return next;
    }
}
