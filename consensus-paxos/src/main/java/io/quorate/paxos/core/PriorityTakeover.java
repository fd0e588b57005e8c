package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.PriorityQuery;
import io.quorate.paxos.core.PaxosMessage.PriorityReply;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.core.Priority;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Transfers leadership to the node with the highest priority among those that can lead. A leader whose priority is
 * below the maximum polls its peers for a higher priority, and picks the peer with the highest.
 */
final class PriorityTakeover {

    private final NodeState node;
    private final KnownLeader leader;
    private final LeadershipTransfer transfer;
    private final int priority;
    private final Duration tick;
    private CatchUpWatch catchUpWatch = new CatchUpWatch();
    private long watchedBallot;

    /** The slot that a successor must know to be decided. */
    private long successorGoal;

    private long queryAt;
    private long ballot;
    private @Nullable NodeId best;
    private int bestPriority;

    PriorityTakeover(NodeState node, KnownLeader leader, LeadershipTransfer transfer, Duration tick) {
        this.tick = tick;
        this.node = node;
        this.leader = leader;
        this.transfer = transfer;
        this.priority = node.config().priority();
    }

    /** Its looks count for as long as the leader stays. */
    private CatchUpWatch catchUpWatch(long leading) {
        if (leading != watchedBallot) {
            watchedBallot = leading;
            catchUpWatch = new CatchUpWatch();
        }
        return catchUpWatch;
    }

    private long nanos() {
        return node.clock().now() * tick.toNanos();
    }

    // ---- on the leader ----

    void onTick(Leadership leading, Effects<PaxosMessage> effects) {
        if (priority == Priority.MAX) {
            return;
        }
        long now = node.clock().now();
        int electionTicks = node.config().electionTicks();
        if (ballot != leading.ballot()) {
            ballot = leading.ballot();
            queryAt = now + electionTicks;
            best = null;
        }
        successorGoal =
                catchUpWatch(ballot).goalWithin(tick.multipliedBy(node.contactTicks()), leading.committed(), nanos());
        if (transfer.isRunning()) {
            best = null;
            return;
        }
        if (leading.isFenced() || !leading.isComplete()) {
            return;
        }
        NodeId successor = best;
        if (successor != null) {
            best = null;
            queryAt = now + (long) Priority.RETRY_TIMEOUTS * electionTicks;
            transfer.begin(successor);
        } else if (now >= queryAt) {
            queryAt = now + electionTicks;
            for (NodeId peer : leading.peers().ids()) {
                if (transfer.pause().mayYieldTo(peer, now)) {
                    effects.send(peer, new PriorityQuery(ballot, priority));
                }
            }
        }
    }

    /** Whether the next tick begins a transfer. */
    boolean hasSuccessor() {
        return best != null;
    }

    /**
     * Records the sender as the successor if it could take over and has the highest priority so far. The next tick
     * begins the transfer of leadership to the successor.
     */
    void onPriorityReply(NodeId from, PriorityReply reply) {
        Leadership leading = leader.own().orElse(null);
        int toBeat = best == null ? priority : bestPriority;
        if (leading != null
                && reply.ballot() == leading.ballot()
                && reply.ballot() == ballot
                && reply.priority() > toBeat
                && transfer.pause().mayYieldTo(from, node.clock().now())
                && leading.hasReached(from, successorGoal)) {
            best = from;
            bestPriority = reply.priority();
        }
    }

    // ---- on the followers ----

    void onPriorityQuery(NodeId from, PriorityQuery query, Effects<PaxosMessage> effects) {
        if (node.isVoter()
                && node.mayLead()
                && priority > query.priority()
                && transfer.pause().mayClaim(node.clock().now())
                && leader.is(from, query.ballot())
                && hasCaughtUp(query.ballot())) {
            effects.send(from, new PriorityReply(query.ballot(), priority));
        }
    }

    private boolean hasCaughtUp(long asking) {
        return node.learner().applied()
                >= catchUpWatch(asking).goal(node.learner().known(), nanos());
    }
}
