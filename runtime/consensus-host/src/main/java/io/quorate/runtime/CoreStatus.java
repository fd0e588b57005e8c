package io.quorate.runtime;

import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The status of a core. In {@code peers}, the core reports {@code sinceContactMillis} in ticks; the host converts the
 * value to milliseconds.
 *
 * @param role the node's role, named as the protocol names it
 * @param leading whether this node believes that it is the leader
 * @param leader the node that this node believes to be the leader
 * @param epoch the highest epoch that this node has seen
 * @param decided the highest position up to which this node knows all positions to be decided
 * @param membership the membership in effect
 * @param peers the other members
 */
public record CoreStatus(
        String role,
        boolean leading,
        Optional<NodeId> leader,
        long epoch,
        long decided,
        Membership membership,
        List<EngineStatus.Peer> peers) {
    public CoreStatus {
        peers = List.copyOf(peers);
    }
}
