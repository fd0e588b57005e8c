package io.quorate.raft.core;

import io.quorate.api.NodeId;
import java.util.Optional;

/**
 * A node's persistent state as in figure 2 of the Raft paper, without the log. It is stored as one record.
 *
 * @param currentTerm the newest term that the node has seen
 * @param votedFor the node that got its vote in that term
 * @param bootCount how often the node was started; lets it ignore replies to requests that it sent before a restart
 */
record HardState(long currentTerm, Optional<NodeId> votedFor, long bootCount) {

    static final HardState NONE = new HardState(0, Optional.empty(), 0);

    boolean hasVoteOf(HardState other) {
        return votedFor.equals(other.votedFor);
    }

    HardState inTerm(long term) {
        return new HardState(term, Optional.empty(), bootCount);
    }

    HardState votingFor(NodeId candidate) {
        return new HardState(currentTerm, Optional.of(candidate), bootCount);
    }

    HardState inNextBoot() {
        return new HardState(currentTerm, votedFor, bootCount + 1);
    }
}
