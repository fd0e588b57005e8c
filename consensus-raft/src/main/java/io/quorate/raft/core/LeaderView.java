package io.quorate.raft.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.EarlyCommit;
import io.quorate.runtime.core.WaitingFollowers;
import java.util.function.Predicate;

/** A leader's log and quorums, as {@link WaitingFollowers} needs them. */
record LeaderView(RaftNode node, Leader leader, Replication replication)
        implements WaitingFollowers.Leader<RaftMessage> {

    @Override
    public boolean isSettled() {
        return leader.hasCommittedInTerm() && node.configuration().index() <= node.commitIndex();
    }

    @Override
    public long committed() {
        return node.commitIndex();
    }

    @Override
    public long durable() {
        return node.log().durableIndex();
    }

    @Override
    public boolean isQuorumWith(Predicate<NodeId> peers) {
        return node.configuration().quorum().isReachedBy(voter -> voter.equals(node.self()) || peers.test(voter));
    }

    @Override
    public boolean isNear(NodeId peer) {
        return node.roundTripTicks(peer) == 0 && replication.isInContact(peer);
    }

    @Override
    public boolean hasPeer(NodeId other) {
        return replication.peers().contains(other);
    }

    @Override
    public long sentUpTo(NodeId peer) {
        return replication.sentUpTo(peer);
    }

    @Override
    public void sendHeartbeat(NodeId peer, EarlyCommit early, Effects<RaftMessage> effects) {
        replication.sendEmpty(peer, early, effects);
    }
}
