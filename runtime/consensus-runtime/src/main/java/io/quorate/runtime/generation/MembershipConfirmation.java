package io.quorate.runtime.generation;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.OpenResults;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Performs a membership change, and confirms it only if it was decided before the {@link Seal.Close} that ends the
 * generation, if there is one. The next generation might miss a later change. The engine may report the new members
 * before the state machine has applied an earlier {@link Seal.Close}, so this class waits for the state machine to
 * catch up.
 */
final class MembershipConfirmation {

    private static final long POLL_NANOS = 2_000_000L;

    private final RunningGeneration running;
    private final Lanes lanes;

    /**
     * Once this position is applied, any {@link Seal} that was decided before the membership change is applied too. 0
     * until the position is known.
     */
    private long needed;

    MembershipConfirmation(RunningGeneration running, Lanes lanes) {
        this.running = running;
        this.lanes = lanes;
    }

    /**
     * Performs a membership change, and completes with the new membership once it is confirmed.
     *
     * @param pending those that the closer of the lanes fails
     */
    CompletionStage<Membership> of(MembershipChange change, OpenResults pending) {
        long expected = change.expectedVersion() - running.generation().versions();
        if (expected < 0) {
            long actual = running.status().membership().version();
            return CompletableFuture.failedStage(
                    new ConsensusError.StaleMembership(change.expectedVersion(), actual).asException());
        }
        if (!running.machine().isOpen()) {
            return CompletableFuture.failedStage(engineIsChanging());
        }
        CompletableFuture<Membership> outcome = pending.add(new CompletableFuture<>());
        MembershipChange own = new MembershipChange(expected, change.members(), change.forced());
        caughtUp()
                .thenCompose(done -> running.machine().isOpen()
                        ? running.engine().changeMembership(own)
                        : CompletableFuture.failedStage(engineIsChanging()))
                .whenComplete((members, failure) -> {
                    if (failure != null) {
                        outcome.completeExceptionally(translate(failure));
                    } else {
                        lanes.loop(() -> confirm(members, outcome));
                    }
                });
        return outcome;
    }

    /**
     * Completes once a leader has applied the commands of earlier leaders. They may have ended the generation, and the
     * old engine would then drop members that the next one needs. A group that awaits a verdict applies nothing, and
     * the change may be what it needs.
     */
    private CompletionStage<Void> caughtUp() {
        if (!running.engine().status().leading() || running.machine().awaitsVerdict()) {
            return CompletableFuture.completedStage(null);
        }
        return running.engine().read(ReadMode.LINEARIZABLE).thenAccept(read -> {
            if (read instanceof ReadResult.Refused refused) {
                throw refused.error().asException();
            }
        });
    }

    private static ConsensusException engineIsChanging() {
        return new ConsensusError.Overloaded("changes of engine and members in progress", 1).asException();
    }

    /**
     * Converts the membership versions in an error from the current engine's own numbering to the group's, which keeps
     * growing across generations.
     */
    private Throwable translate(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof ConsensusException known
                && known.error() instanceof ConsensusError.StaleMembership stale) {
            long versions = running.generation().versions();
            return new ConsensusError.StaleMembership(
                            versions + stale.expectedVersion(), versions + stale.actualVersion())
                    .asException();
        }
        return cause == null ? failure : cause;
    }

    private void confirm(Membership members, CompletableFuture<Membership> outcome) {
        EngineStatus status = running.engine().status();
        boolean isKnown = status.membership().version() >= members.version();
        if (needed == 0 && isKnown) {
            needed = newestDecided(status);
        }
        boolean isCovered = status.applied() >= needed
                || running.machine().awaitsVerdict()
                || (!status.leading() && status.applied() >= status.decided());
        if (!running.machine().isOpen()) {
            outcome.completeExceptionally(new ConsensusError.LeadershipLost(
                            "the engine is changed at the same time; check the members" + " when that is done")
                    .asException());
        } else if ((isKnown && isCovered) || status.health() != EngineStatus.Health.RUNNING) {
            outcome.complete(running.translate(members));
        } else {
            lanes.loopAfter(POLL_NANOS, () -> confirm(members, outcome));
        }
    }

    /**
     * The highest position that this node knows to be decided, or knows a peer to have stored. The peers' positions are
     * included because a leader that decides positions out of order may complete a membership change before it knows
     * all earlier decisions.
     */
    private static long newestDecided(EngineStatus status) {
        return status.peers().stream().mapToLong(EngineStatus.Peer::matched).reduce(status.decided(), Math::max);
    }
}
