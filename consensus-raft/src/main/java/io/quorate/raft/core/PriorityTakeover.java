package io.quorate.raft.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.core.Priority;
import java.util.Optional;

/**
 * Chooses the voter to which the leader should transfer leadership, because that voter has a higher
 * {@link Priority}. Followers report their priority in every AppendEntries reply.
 */
final class PriorityTakeover {

    /**
     * A node counts as caught up if its log and its state machine each lag by at most this many
     * entries.
     */
    static final long LAG_ENTRIES_MAX = 4_096;

    private final RaftNode node;
    private final Replication replication;
    private long nextTick;

    PriorityTakeover(RaftNode node, Replication replication) {
        this.node = node;
        this.replication = replication;
        // Give all voters time to reply, so that the first to reply is not mistaken for the one
        // with the highest priority.
        this.nextTick = node.now() + node.contactTicks();
    }

    /**
     * The voter to transfer leadership to now, if any: the caught-up voter with the highest
     * priority above this node's. After returning a voter, it returns none for {@link
     * Priority#RETRY_TIMEOUTS} election timeouts.
     */
    Optional<NodeId> takeSuccessor() {
        int toBeat = node.config().elections().priority();
        if (toBeat == Priority.MAX || node.now() < nextTick) {
            return Optional.empty();
        }
        NodeId best = null;
        for (NodeId voter : node.configuration().membership().voters()) {
            if (replication.priority(voter) > toBeat && isReady(voter)) {
                best = voter;
                toBeat = replication.priority(voter);
            }
        }
        if (best != null) {
            nextTick =
                    node.now()
                            + (long) Priority.RETRY_TIMEOUTS
                                    * node.config().timing().electionTicksMin();
        }
        return Optional.ofNullable(best);
    }

    private boolean isReady(NodeId voter) {
        return replication.hasReached(voter, node.log().lastIndex() - LAG_ENTRIES_MAX)
                && replication.matchIndex(voter) >= node.log().baseIndex()
                && !replication.isStalled(voter)
                && node.takeoverPause().mayYieldTo(voter, node.now());
    }
}
