package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.position.ReplicaPositions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells the {@link Submitter} what it learns only when its own replica applies a command: the position, and an outcome
 * that may exceed the leader's payload limit. It does so once queries can see the command's batch. Apply thread only,
 * except for {@link #start}.
 */
final class OwnCommands implements Deduplicator.Listener, ReplicaPositions.Listener {

    private final ForwardLink link;
    private final Lanes lanes;
    private final List<Runnable> reports = new ArrayList<>();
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
    }

    /** Forgets the outcomes of a batch that is undone. */
    void discardBatch() {
        reports.clear();
    }

    @Override
    public void onApplied(long index) {
        reports.forEach(Runnable::run);
        reports.clear();
    }

    @Override
    public void onRestored(long index) {
        Submitter target = submitter;
        if (target != null) {
            target.onRestored();
        }
    }
}
