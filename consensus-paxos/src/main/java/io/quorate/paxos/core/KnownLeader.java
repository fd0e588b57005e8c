package io.quorate.paxos.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The current leader as far as this node knows, and the {@link Leadership} if that is this node. */
final class KnownLeader {

    private final NodeState node;
    private Optional<NodeId> id = Optional.empty();
    private long lastContact;
    private long aliveTick;
    private @Nullable Leadership own;

    KnownLeader(NodeState node) {
        this.node = node;
    }

    Optional<NodeId> id() {
        return id;
    }

    /** This node's state as the leader; empty unless it leads. */
    Optional<Leadership> own() {
        return Optional.ofNullable(own);
    }

    /**
     * Whether {@code leadership} is this node's current leader state. Pass null to test that this node does not lead.
     */
    boolean isOwn(@Nullable Leadership leadership) {
        return own == leadership;
    }

    /** Ticks since the last message of another leader. */
    long silence() {
        return node.clock().now() - lastContact;
    }

    /** Whether there is a leader that has shown to be alive within an election timeout, or this node leads. */
    boolean isActive() {
        return own != null
                || (id.isPresent() && node.clock().now() - Math.max(lastContact, aliveTick) < node.contactTicks());
    }

    /** Whether {@code other} is the known leader, and {@code ballot} is the ballot that this node has promised. */
    boolean is(NodeId other, long ballot) {
        return ballot == node.acceptor().promised() && id.equals(Optional.of(other));
    }

    /** The error for a request that only a leader can serve. */
    ConsensusError notLeader() {
        return new ConsensusError.NotLeader(
                id.filter(leader -> !leader.equals(node.self())).flatMap(node.configurations()::member));
    }

    /** Records that another node leads, or that no leader is known. */
    void becomes(Optional<NodeId> other) {
        id = other;
        own = null;
        if (other.isPresent()) {
            lastContact = node.clock().now();
        }
    }

    /** Records that this node leads. */
    void becomes(Leadership started) {
        id = Optional.of(node.self());
        own = started;
    }

    /** Records that the leader is alive, although its messages are late. */
    void onAlive() {
        aliveTick = node.clock().now();
    }

    /** Forgets the leader, because it has been silent for an election timeout. */
    void forget() {
        id = Optional.empty();
    }
}
