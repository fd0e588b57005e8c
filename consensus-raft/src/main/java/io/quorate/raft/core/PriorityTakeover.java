package io.quorate.raft.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.core.Priority;
import java.util.Optional;

/**
 * Chooses the voter to which the leader should transfer leadership, because that voter has a higher {@link Priority}.
 * Followers report their priority in every AppendEntries reply.
 */
final class PriorityTakeover {

    private final RaftNode node;
    private final Replication replication;
    private final CatchUpWatch catchUpWatch = new CatchUpWatch();
    private long nextTick;

    PriorityTakeover(RaftNode node, Replication replication) {
        this.node = node;
        this.replication = replication;
        // Give all voters time to reply, so that the first to reply is not mistaken for the one
        // with the highest priority.
        this.nextTick = node.now() + node.contactTicks();
    }

    /**
     * The voter to transfer leadership to now, if any: the caught-up voter with the highest priority above this node's.
     * After returning a voter, it returns none for {@link Priority#RETRY_TIMEOUTS} election timeouts.
     */
    Optional<NodeId> takeSuccessor() {
        int toBeat = node.config().elections().priority();
        if (toBeat == Priority.MAX) {
            return Optional.empty();
        }
        long goal = catchUpWatch.goalWithin(
                node.duration(node.contactTicks()),
                node.commitIndex(),
                node.duration(node.now()).toNanos());
        if (node.now() < nextTick) {
            return Optional.empty();
        }
        NodeId best = null;
        for (NodeId voter : node.configuration().membership().voters()) {
            if (replication.priority(voter) > toBeat && isReady(voter, goal)) {
                best = voter;
                toBeat = replication.priority(voter);
            }
        }
        if (best != null) {
            nextTick = node.now()
                    + (long) Priority.RETRY_TIMEOUTS * node.config().timing().electionTicksMin();
        }
        return Optional.ofNullable(best);
    }

    private boolean isReady(NodeId voter, long goal) {
        return replication.hasReached(voter, goal)
                && replication.matchIndex(voter) >= node.log().baseIndex()
                && !replication.isStalled(voter)
                && node.takeoverPause().mayYieldTo(voter, node.now());
    }
}
