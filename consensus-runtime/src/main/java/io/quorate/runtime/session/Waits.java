package io.quorate.runtime.session;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.host.Lanes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Requests that wait briefly for something that is checked again and again. Thread-safe. */
final class Waits {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** What a request waits for. */
    interface Check<T> {
        /**
         * The result; empty to wait on.
         *
         * @throws ConsensusException to fail the request
         */
        Optional<T> after(long waitedNanos);
    }

    private record Wait<T>(Check<T> check, long sinceNanos, CompletableFuture<T> result) {}

    private final Lanes lanes;
    private final int countMax;
    private final Alarm alarm;
    private List<Wait<?>> waiting = new ArrayList<>();
    private volatile @Nullable ConsensusError failure;

    Waits(Lanes lanes, int countMax) {
        this.lanes = lanes;
        this.countMax = countMax;
        this.alarm = new Alarm(lanes, this::checkAll);
    }

    int countMax() {
        return countMax;
    }

    ConsensusException overloaded() {
        return new ConsensusError.Overloaded("the number of waiting commands", countMax)
                .asException();
    }

    /** The failure of a wait, without what dependent stages have wrapped around it. */
    static ConsensusException failureOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConsensusException known) {
                return known;
            }
        }
        return new ConsensusException(
                new ConsensusError.InvariantBroken(failure.toString()), failure);
    }

    /** Completes with the first result of {@code check}, or with a {@link ConsensusException}. */
    <T> CompletableFuture<T> until(Check<T> check) {
        Wait<T> wait = new Wait<>(check, lanes.nanoTime(), new CompletableFuture<>());
        check(wait);
        return wait.result;
    }

    private <T> void check(Wait<T> wait) {
        try {
            checkRunning();
            wait.check
                    .after(lanes.nanoTime() - wait.sinceNanos)
                    .ifPresentOrElse(wait.result::complete, () -> postpone(wait));
        } catch (RuntimeException e) {
            wait.result.completeExceptionally(e);
        }
    }

    private void checkRunning() {
        ConsensusError error = failure;
        if (error != null) {
            throw error.asException();
        }
    }

    private synchronized void postpone(Wait<?> wait) {
        checkRunning();
        if (waiting.size() >= countMax) {
            throw overloaded();
        }
        waiting.add(wait);
        alarm.ringWithin(PAUSE_NANOS);
    }

    private void checkAll() {
        List<Wait<?>> due;
        synchronized (this) {
            due = waiting;
            waiting = new ArrayList<>();
        }
        due.forEach(this::check);
    }

    /** Fails the waiting requests and all later ones. */
    void fail(ConsensusError error) {
        synchronized (this) {
            if (failure == null) {
                failure = error;
            }
        }
        checkAll();
    }
}
