package io.quorate.server.placement.moves;

import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * What a {@link Plan} says about one group.
 *
 * @param founder the node that begins the group alone; it never changes until the group is deleted
 * @param nodes the nodes that should have a replica, in order
 */
public record Assignment(int group, Phase phase, Optional<NodeId> founder, List<NodeId> nodes) {

    /** How far the group has followed the plan. */
    public enum Phase {
        /** The founder has yet to store the group. No other node joins meanwhile. */
        FOUNDING,
        /** The members may differ from the planned nodes. */
        MOVING,
        /** The group has confirmed that the planned nodes are its voters, and its only members. */
        SETTLED,
        /** An operator has asked the group to end. */
        ENDING,
        /** The group has ended, or an operator has given it up. */
        DELETED
    }

    public Assignment {
        nodes = nodes.stream().sorted().toList();
    }

    public static Assignment deleted(int group) {
        return new Assignment(group, Phase.DELETED, Optional.empty(), List.of());
    }

    /** Whether a node should have a replica now. A founder begins the group even if it is to leave. */
    public boolean involves(NodeId node) {
        return nodes.contains(node) || (phase == Phase.FOUNDING && founder.equals(Optional.of(node)));
    }

    /** Whether these members are what the plan asks for. */
    boolean isMetBy(Membership members) {
        return members.voters().equals(nodes) && members.learners().isEmpty();
    }
}
