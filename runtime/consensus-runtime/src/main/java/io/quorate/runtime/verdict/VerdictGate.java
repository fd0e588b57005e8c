package io.quorate.runtime.verdict;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.host.apply.Holding;
import io.quorate.runtime.host.apply.InitialData;
import io.quorate.runtime.session.Undo;
import io.quorate.runtime.support.ShortBatch;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The state machine as the engine sees it. It marks the decisions that have a verdict, and holds those that
 * {@link Standing} does not allow yet. It lies above the recorder of backups, so these have the verdicts too.
 */
final class VerdictGate implements StateMachine, Holding, InitialData.Source {

    private final StateMachine state;
    private final Undo undo;
    private final Standing standing;

    /** Wakes the {@link Verdicts}. */
    private final Runnable review;

    VerdictGate(StateMachine state, Undo undo, Standing standing, Runnable review) {
        this.state = state;
        this.undo = undo;
        this.standing = standing;
        this.review = review;
        publish();
    }

    @Override
    public Applied applyUntilHeld(List<Decision> decisions) {
        Standing.Permit permit = standing.permit();
        int count = permit.countOf(decisions);
        List<Bytes> results = List.of();
        if (count > 0) {
            List<Decision> marked = permit.docket().mark(decisions.subList(0, count));
            results = undo.during(() -> ShortBatch.apply(state, marked).results());
            publish();
            Undo.Failure failure = undo.failure();
            if (failure != null) {
                permit = standing.onFailure(failure);
            } else if (results.size() < count) {
                return new Applied(results, CompletableFuture.completedStage(true));
            } else if (count == decisions.size()) {
                return new Applied(results, null);
            }
        }
        Applied held = new Applied(results, standing.hold(permit));
        review.run();
        return held;
    }

    private void publish() {
        if (standing.onApplied(state.lastApplied(), undo.lastRejected())) {
            review.run();
        }
    }

    @Override
    public boolean awaitsVerdict() {
        return standing.awaitsVerdict();
    }

    /** For the commands in a restored backup, and for an engine with a host of its own. */
    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<Bytes> results = state.apply(standing.permit().docket().mark(decisions));
        publish();
        return results;
    }

    @Override
    public Optional<InitialData> initialData() {
        return InitialData.of(state);
    }

    @Override
    public long lastApplied() {
        return state.lastApplied();
    }

    @Override
    public void skipTo(long position) {
        state.skipTo(position);
        publish();
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return state.prepareSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        state.restore(position, in);
        publish();
        standing.onRestored();
        review.run();
    }

    @Override
    public void close() {
        state.close();
    }
}
