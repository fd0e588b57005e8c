package io.quorate.runtime.host;

import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.platform.Lanes;
import java.util.List;
import java.util.OptionalLong;

/** A node with many groups that lets none of them sleep. Half of each round trip is their queue. */
record AwakeHost(NodeBudget budget) implements GroupHost {
    @Override
    public Lanes lanes() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Lanes blockingLanes() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean attach(int generation, HostedReplica replica) {
        return false;
    }

    @Override
    public void onAwake() {}

    @Override
    public void whenAwake(Runnable task) {
        task.run();
    }

    @Override
    public void releaseFollowers(List<NodeId> followers) {}

    @Override
    public void onLeading(HostedReplica replica) {}

    @Override
    public void onNotLeading(HostedReplica replica) {}

    @Override
    public long heartbeatNanos() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean vouchesFor(NodeId peer, long sinceNanos) {
        return false;
    }

    @Override
    public boolean isBack(NodeId peer, long sinceNanos) {
        return false;
    }

    @Override
    public OptionalLong clockOf(NodeId peer, long sinceNanos) {
        return OptionalLong.empty();
    }

    @Override
    public List<PeerLink> recentLinks(Transport ofGroup) {
        return ofGroup.links();
    }

    @Override
    public long lengthNanos(PeerLink link) {
        return link.roundTripNanos() / 2;
    }

    @Override
    public long silentNanos(NodeId leader, long sinceNanos) {
        return 0;
    }

    @Override
    public boolean isAlive(NodeId node) {
        return true;
    }

    @Override
    public boolean isPreferred(List<NodeId> voters) {
        return false;
    }

    @Override
    public boolean isNew() {
        return false;
    }

    @Override
    public long joinedAt() {
        return 0;
    }
}
