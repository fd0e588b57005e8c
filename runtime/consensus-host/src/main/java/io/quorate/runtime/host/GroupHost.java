package io.quorate.runtime.host;

import io.quorate.api.EngineContext;
import io.quorate.api.EngineHost;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.platform.Lanes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The services that a node with many groups provides to the replicas of one group. Thread-safe. */
public interface GroupHost extends EngineHost {

    /** The host of a context; empty for a replica that does not run on a node with many groups. */
    static Optional<GroupHost> of(EngineContext context) {
        return context.host().map(GroupHost.class::cast);
    }

    /** New lanes on the node's threads. */
    Lanes lanes();

    /**
     * New lanes on the node's threads. Unlike with {@link #lanes}, tasks on their {@link Lanes#loop} lane may block on
     * disk I/O.
     */
    Lanes blockingLanes();

    /** The limits on memory, snapshots and transfers that the node's groups share. */
    NodeBudget budget();

    /**
     * Registers a replica that has started.
     *
     * @return whether the replica starts asleep, in which case the node decides when it begins an election
     */
    boolean attach(int generation, HostedReplica replica);

    /** Called on the loop lane when a replica has woken or stopped. */
    void onAwake();

    /** Runs a short task as soon as the group is awake, or gets a message. Replaces a task that still waits. */
    void whenAwake(Runnable task);

    /**
     * Notifies these nodes, with retries, that this node no longer leads the group. Otherwise their sleeping replicas
     * would keep treating it as the leader.
     */
    void releaseFollowers(List<NodeId> followers);

    /**
     * Internal. Says that this node leads the group, which ends the notices of {@link #releaseFollowers}.
     *
     * @hidden
     */
    void onLeading(HostedReplica replica);

    /**
     * Internal. Says that a replica has stopped leading. That of another generation may still lead.
     *
     * @hidden
     */
    void onNotLeading(HostedReplica replica);

    /**
     * Internal. The interval of the heartbeats between the nodes.
     *
     * @hidden
     */
    long heartbeatNanos();

    /**
     * Internal. Whether the nodes' heartbeats stand in for the group's messages from a peer. They do while they arrive
     * steadily, unless the peer, after {@code sinceNanos}, has restarted or announced that it has stopped leading.
     *
     * @hidden
     */
    boolean vouchesFor(NodeId peer, long sinceNanos);

    /** Whether a peer is up, and has come up or restarted after {@code sinceNanos}. */
    boolean isBack(NodeId peer, long sinceNanos);

    /**
     * Internal. The present time of a peer's wall clock; empty if the node lacks a recent reading, or the peer has
     * restarted after {@code sinceNanos}.
     *
     * @hidden
     */
    OptionalLong clockOf(NodeId peer, long sinceNanos);

    /**
     * Internal. The node's links to all its peers, as they were a heartbeat ago at most.
     *
     * @hidden
     */
    List<PeerLink> recentLinks(Transport ofGroup);

    /**
     * Internal. The round trip of one of those links, without the queue that the node's groups put before it.
     *
     * @hidden
     */
    default long lengthNanos(PeerLink link) {
        return link.roundTripNanos();
    }

    /**
     * The time since the last message from a leader's node; {@link Long#MAX_VALUE} if that node is down, or if after
     * {@code sinceNanos} it has restarted or announced that it has stopped leading.
     */
    long silentNanos(NodeId leader, long sinceNanos);

    /** Whether the given node is this node, or a peer in contact with it. */
    boolean isAlive(NodeId node);

    /** Whether this node starts the election if the group has no leader. */
    boolean isPreferred(List<NodeId> voters);

    /**
     * Whether the group has never received a message on this node. If so, no leader's lease depends on this replica: it
     * cannot have promised a leader not to help elect another one.
     */
    boolean isNew();

    /** The position at which the replica has joined its group; 0 once it has caught up. */
    long joinedAt();
}
