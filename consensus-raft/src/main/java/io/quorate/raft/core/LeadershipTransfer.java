package io.quorate.raft.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of a leadership transfer (§3.10 of the dissertation). The leader refuses new
 * proposals, brings the target's log up to date, and sends it {@code TimeoutNow} once all entries
 * are committed.
 */
final class LeadershipTransfer {

    /** A transfer request that is in progress. */
    record Request(long id, NodeId target, long deadlineTick) {}

    private final RaftNode node;
    private final LeasedReads leasedReads;
    private @Nullable Request request;
    private boolean sentTimeoutNow;

    LeadershipTransfer(RaftNode node, LeasedReads leasedReads) {
        this.node = node;
        this.leasedReads = leasedReads;
    }

    boolean isInProgress() {
        return request != null;
    }

    Optional<NodeId> target() {
        return Optional.ofNullable(request).map(Request::target);
    }

    void onRequested(long id, NodeId target, Effects<RaftMessage> effects) {
        if (!node.configuration().isVoter(target)) {
            effects.refuse(
                    id, new ConsensusError.Invalid("node " + target + " does not vote here"));
        } else if (target.equals(node.self())) {
            effects.complete(id);
        } else if (request != null) {
            effects.refuse(id, new ConsensusError.Overloaded("leadership transfers", 1));
        } else {
            long timeoutTicks = node.config().timing().electionTicksMax();
            request = new Request(id, target, node.now() + timeoutTicks);
            sentTimeoutNow = false;
        }
    }

    void onTick(Effects<RaftMessage> effects) {
        Request late = request;
        if (late != null && late.deadlineTick() <= node.now()) {
            request = null;
            effects.giveUp(
                    late.id(),
                    new ConsensusError.Timeout(
                            node.duration(node.config().timing().electionTicksMax())));
        }
    }

    /**
     * Allows {@code TimeoutNow} to be sent again with each heartbeat, since it may have been lost.
     */
    void heartbeat() {
        sentTimeoutNow = false;
    }

    /** Sends {@code TimeoutNow} to the target, if its log is complete. */
    void proceed(Replication replication, Effects<RaftMessage> effects) {
        Request open = request;
        if (open == null || sentTimeoutNow) {
            return;
        }
        long last = node.log().lastIndex();
        // Wait for the commit too, or the clients of the last entries would get an unknown outcome.
        if (replication.matchIndex(open.target()) == last && node.commitIndex() == last) {
            sentTimeoutNow = true;
            leasedReads.end(effects);
            new RaftMessage.TimeoutNow(node.term()).sendTo(open.target(), effects);
        }
    }

    /**
     * Called when this node stops leading, possibly because of the transfer. {@link
     * TransferOutcome} completes the request.
     */
    void end() {
        if (request != null) {
            node.transferOutcome().await(request);
        }
    }
}
