package io.quorate.runtime.verdict;

import io.quorate.api.Decision;
import io.quorate.runtime.session.Step;
import io.quorate.runtime.session.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Where a replica stands: how far its state is, and how far it may go. It is all that the apply thread shares with the
 * lane of the {@link Verdicts}. Thread-safe; it never blocks.
 */
final class Standing {

    /**
     * What may be applied now.
     *
     * @param docket its report and its verdicts are durable
     * @param isInformed see {@link Testimony#isInformed}
     * @param failure of this run of the replica, until it has an outcome
     */
    record Permit(Docket docket, boolean isInformed, Undo.@Nullable Failure failure) {

        /** How many of the first decisions may be applied. */
        int countOf(List<Decision> decisions) {
            long end = isInformed && docket.report == null ? Long.MAX_VALUE : docket.frontier.position();
            end = failure == null ? end : Math.min(end, failure.step().position());
            int count = decisions.size();
            while (count > 0 && decisions.get(count - 1).position() >= end) {
                count--;
            }
            return count;
        }
    }

    private volatile Permit permit;
    private volatile boolean awaitsVerdict;

    // The following fields are guarded by this.
    private long position;
    private Step lastRejected = Step.NONE;

    /** Null unless decisions are held. */
    private @Nullable CompletableFuture<Boolean> release;

    /** The verdicts of this run that the state has not reached yet, in order. */
    private final List<Step> ahead = new ArrayList<>();

    /** A rejected step that the state has applied; null if there is none. */
    private @Nullable Step missed;

    Standing(Docket stored) {
        this.permit = new Permit(stored, false, null);
    }

    Permit permit() {
        return permit;
    }

    /** The stored docket, with all that the state has shown since. */
    synchronized Docket known() {
        Docket docket = permit.docket().withState(position, lastRejected);
        Undo.Failure failure = permit.failure();
        return failure == null || failure.isShortage() ? docket : docket.passedUpTo(failure.step());
    }

    synchronized long position() {
        return position;
    }

    synchronized boolean isHeld() {
        return release != null;
    }

    synchronized @Nullable Step missed() {
        return missed;
    }

    boolean awaitsVerdict() {
        return awaitsVerdict;
    }

    void setAwaitsVerdict(boolean awaits) {
        awaitsVerdict = awaits;
    }

    // ---- the apply thread ----

    /** Returns whether the state has just passed a verdict. */
    synchronized boolean onApplied(long reached, Step rejected) {
        position = reached;
        lastRejected = rejected;
        return !ahead.isEmpty() && passVerdicts();
    }

    private boolean passVerdicts() {
        boolean hasPassed = false;
        while (!ahead.isEmpty() && ahead.get(0).position() <= position) {
            Step step = ahead.remove(0);
            missed = missed == null && hasApplied(step) ? step : missed;
            hasPassed = true;
        }
        return hasPassed;
    }

    /** Returns the permit that holds the failed step. */
    synchronized Permit onFailure(Undo.Failure failure) {
        permit = new Permit(permit.docket(), permit.isInformed(), failure);
        return permit;
    }

    /** A snapshot may have taken the state past its failure, and past its report. */
    void onRestored() {
        change(old -> {
            Undo.Failure failure = old.failure();
            boolean isPassed = failure != null && failure.step().position() <= position;
            return new Permit(old.docket(), old.isInformed(), isPassed ? null : failure);
        });
    }

    /** Completes once the permit is no longer the one that has held decisions. */
    // The identity of a permit matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    synchronized CompletionStage<?> hold(Permit used) {
        if (permit != used) {
            return CompletableFuture.completedFuture(true);
        }
        if (release == null) {
            release = new CompletableFuture<>();
        }
        return release;
    }

    // ---- the lane of the verdicts ----

    /** A step that only a newer docket rejects, and that the state has applied; null if none. */
    synchronized @Nullable Step missedOf(Docket newer) {
        return newsIn(newer).stream().filter(this::hasApplied).findFirst().orElse(null);
    }

    private List<Step> newsIn(Docket newer) {
        return newer.verdicts.stream()
                .map(Verdict::step)
                .filter(permit.docket().newest()::isBefore)
                .toList();
    }

    private boolean hasApplied(Step step) {
        return step.position() <= position && lastRejected.isBefore(step);
    }

    void setDocket(Docket next) {
        change(old -> {
            ahead.addAll(newsIn(next));
            passVerdicts();
            return new Permit(next, old.isInformed(), old.failure());
        });
    }

    void onInformed() {
        change(old -> new Permit(old.docket(), true, old.failure()));
    }

    /** Lets the failed step be applied again, or be skipped by its verdict. */
    void clearFailure() {
        change(old -> new Permit(old.docket(), old.isInformed(), null));
    }

    private void change(UnaryOperator<Permit> change) {
        CompletableFuture<Boolean> waiting;
        synchronized (this) {
            permit = change.apply(permit);
            waiting = release;
            release = null;
        }
        if (waiting != null) {
            waiting.complete(true);
        }
    }
}
