package io.quorate.raft.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.Priority;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of a leadership transfer (§3.10 of the dissertation). The leader refuses new proposals, brings the
 * target's log up to date, and sends it {@code TimeoutNow} once all entries are committed.
 */
final class LeadershipTransfer {

    /** A requested transfer that is in progress. */
    record Request(long id, NodeId target, long deadlineTick) {}

    /** @param id the ID of the request; null for an automatic transfer to a node with a higher priority */
    private record Running(@Nullable Long id, NodeId target, long deadlineTick) {}

    private final RaftNode node;
    private final Replication replication;
    private final LeasedReads leasedReads;
    private @Nullable Running running;
    private boolean sentTimeoutNow;

    LeadershipTransfer(RaftNode node, Replication replication, LeasedReads leasedReads) {
        this.node = node;
        this.replication = replication;
        this.leasedReads = leasedReads;
    }

    boolean isInProgress() {
        return running != null;
    }

    Optional<NodeId> target() {
        return Optional.ofNullable(running).map(Running::target);
    }

    /**
     * Starts a requested transfer, or refuses the request. It replaces any automatic transfer that
     * {@link PriorityTakeover} has started.
     */
    void onRequested(long id, NodeId target, Effects<RaftMessage> effects) {
        if (!node.configuration().isVoter(target)) {
            effects.refuse(id, new ConsensusError.Invalid("node " + target + " does not vote here"));
        } else if (target.equals(node.self())) {
            effects.complete(id);
        } else if (replication.isUnfitToLead(target)) {
            effects.refuse(id, Priority.neverLeads(target));
        } else if (running != null && running.id() != null) {
            effects.refuse(id, new ConsensusError.Overloaded("leadership transfers", 1));
        } else {
            begin(id, target);
        }
    }

    void beginTakeover(NodeId target) {
        begin(null, target);
    }

    private void begin(@Nullable Long id, NodeId target) {
        running = new Running(id, target, node.now() + node.timeoutTicks());
        sentTimeoutNow = false;
    }

    void onTick(Effects<RaftMessage> effects) {
        Running late = running;
        if (late != null && late.deadlineTick() <= node.now()) {
            running = null;
            if (late.id() != null) {
                effects.giveUp(late.id(), new ConsensusError.Timeout(node.duration(node.timeoutTicks())));
            }
        }
    }

    /** Allows {@code TimeoutNow} to be sent again with each heartbeat, since it may have been lost. */
    void heartbeat() {
        sentTimeoutNow = false;
    }

    /** Sends {@code TimeoutNow} to the target, once it has all entries and they are committed. */
    void proceed(Effects<RaftMessage> effects) {
        Running open = running;
        if (open == null || sentTimeoutNow) {
            return;
        }
        if (open.id() != null && replication.isUnfitToLead(open.target())) {
            // Give up: the target has priority 0, which means that it should never lead, and
            // another voter could. That was not known when the transfer was requested, for example
            // because the target had not reported its priority.
            running = null;
            effects.giveUp(open.id(), Priority.neverLeads(open.target()));
            return;
        }
        long last = node.log().lastIndex();
        // Hand over only once the last entry is also committed. Otherwise the clients that wait for
        // the last entries would get an unknown outcome.
        if (replication.matchIndex(open.target()) == last && node.commitIndex() == last) {
            sentTimeoutNow = true;
            leasedReads.end(effects);
            new RaftMessage.TimeoutNow(node.term(), open.id() != null).sendTo(open.target(), effects);
        }
    }

    /**
     * Called when this node stops leading, possibly because of the transfer. {@link TransferOutcome} completes the
     * request.
     */
    void end() {
        if (running != null && running.id() != null) {
            // The target's election has begun, so set a new deadline. It includes the time to sync
            // this node's vote.
            long deadlineTick = node.now() + node.timeoutTicks() + node.syncTicks();
            node.transferOutcome().await(new Request(running.id(), running.target(), deadlineTick));
        }
    }
}
