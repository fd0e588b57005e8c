package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.EarlyCommit;
import io.quorate.runtime.core.WaitingFollowers;
import java.util.function.Predicate;

/** A leader's proposals and quorums, as {@link WaitingFollowers} needs them. */
record LeaderView(NodeState node, Leadership leadership, Flights flights, Broadcast broadcast)
        implements WaitingFollowers.Leader<PaxosMessage> {

    @Override
    public boolean isSettled() {
        return leadership.isComplete() && !leadership.isFenced();
    }

    /** The leader may have learned from other nodes of slots beyond its own commit position. */
    @Override
    public long committed() {
        return Math.max(flights.committed(), node.learner().decided());
    }

    @Override
    public long durable() {
        return flights.durable();
    }

    @Override
    public boolean isQuorumWith(Predicate<NodeId> peers) {
        Configuration configuration = leadership.configuration();
        return configuration.quorums().canAccept(leadership.peers().with(configuration, peers));
    }

    @Override
    public boolean isNear(NodeId peer) {
        Clock clock = node.clock();
        return clock.roundTripTicks(peer) == 0
                && leadership.peers().isInContact(peer, clock.now(), node.contactTicks());
    }

    @Override
    public boolean hasPeer(NodeId other) {
        return leadership.peers().ids().contains(other);
    }

    @Override
    public long sentUpTo(NodeId peer) {
        return leadership.peers().backlog(peer).sentUpTo();
    }

    @Override
    public void sendHeartbeat(NodeId peer, EarlyCommit early, Effects<PaxosMessage> effects) {
        broadcast.send(peer, flights.committed(), early, effects);
    }
}
