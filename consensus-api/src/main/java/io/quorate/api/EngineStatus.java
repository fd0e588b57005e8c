package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * The status of a replica.
 *
 * @param node the node of the replica
 * @param engine the engine's name
 * @param health whether it is running
 * @param role the engine's own name for the replica's role
 * @param leading whether it believes that it leads
 * @param leader the leader as far as it knows
 * @param epoch the newest epoch it has seen
 * @param decided the position up to which it knows all positions to be decided
 * @param applied the newest position its state machine contains
 * @param snapshotPosition the position of its newest snapshot, 0 if there is none
 * @param membership the membership in effect
 * @param peers the other members as this node sees them, in the order of their IDs
 * @param failure why it failed, if {@link Health#FAILED}
 */
public record EngineStatus(
        NodeId node,
        String engine,
        Health health,
        String role,
        boolean leading,
        Optional<NodeId> leader,
        long epoch,
        long decided,
        long applied,
        long snapshotPosition,
        Membership membership,
        List<Peer> peers,
        Optional<ConsensusError> failure) {

    /** The stage of a replica's lifecycle. */
    public enum Health {
        /** Created, or recovering. */
        STARTING,
        /** Recovered, and participating in the group. */
        RUNNING,
        /** Stopped permanently by an error. */
        FAILED,
        /** Closed. */
        CLOSED
    }

    /**
     * What this node knows about another member.
     *
     * @param id the member's ID
     * @param matched the newest position known to be durable on that member; -1 if unknown, as on a follower
     * @param sinceContactMillis the time since its last message; -1 if there was none
     */
    public record Peer(NodeId id, long matched, long sinceContactMillis) {}

    public EngineStatus {
        peers = List.copyOf(peers);
    }
}
