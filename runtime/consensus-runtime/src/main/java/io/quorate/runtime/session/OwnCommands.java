package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the {@link Submitter} what it learns when its own replica applies a command: the position, an outcome that may
 * exceed the leader's payload limit, and between sites any result, which then saves the wait for the leader's. It does
 * so once queries can see the command's batch. Apply thread only, except for {@link #start}.
 */
final class OwnCommands implements Deduplicator.Listener, ReplicaPositions.Listener {

    private final ForwardLink link;
    private final Lanes lanes;
    private final List<Runnable> reports = new ArrayList<>();

    /** The results of the batch that the submitter takes from this replica. */
    private List<Run> results = new ArrayList<>();

    private volatile @Nullable Submitter submitter;

    OwnCommands(ForwardLink link, Lanes lanes) {
        this.link = link;
        this.lanes = lanes;
    }

    void start(Submitter started) {
        submitter = started;
    }

    @Override
    public void onOutcome(long session, long sequence, Bytes outcome, long position) {
        Submitter target = submitter;
        boolean isLarge = !link.isSentByAll(outcome);
        if (target != null && (isLarge || target.needsPositions(session))) {
            reports.add(() -> {
                if (target.onApplied(session, sequence, outcome, position) || isLarge) {
                    lanes.loop(() -> target.onOutcomes(Run.of(session, sequence, outcome)));
                }
            });
        }
        // Any other outcome is the leader's to give, since a second copy would cause a second retry.
        if (target != null
                && !isLarge
                && target.takesOwnOutcomes(session)
                && Outcome.decode(outcome).kind() == Outcome.Kind.APPLIED) {
            if (results.isEmpty() || !results.getLast().isContinuedBy(session, sequence)) {
                results.add(new Run(session, sequence, new ArrayList<>()));
            }
            results.getLast().bodies().add(outcome);
        }
    }

    /** Forgets the outcomes of a batch that is undone. */
    void discardBatch() {
        results.clear();
        reports.clear();
    }

    @Override
    public void onApplied(long index) {
        reports.forEach(Runnable::run);
        reports.clear();
        Submitter target = submitter;
        if (target != null && !results.isEmpty()) {
            List<Run> due = results;
            results = new ArrayList<>();
            lanes.loop(() -> Burst.run(() -> due.forEach(target::onOutcomes)));
        }
    }

    @Override
    public void onRestored(long index) {
        Submitter target = submitter;
        if (target != null) {
            target.onRestored();
        }
    }
}
