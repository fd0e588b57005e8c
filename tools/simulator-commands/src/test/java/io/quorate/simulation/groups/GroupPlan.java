package io.quorate.simulation.groups;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One life of a group, as the application has planned it. This knowledge survives all faults. */
final class GroupPlan {
    /** A node that moves to itself has left, and joins again. */
    record Move(NodeId from, NodeId to) {}

    final int number;
    final String engine;
    final List<Member> founders;
    final Ledger ledger;
    final LedgerPositions positions;

    /** The founders that have added the group. */
    final Set<NodeId> added = new TreeSet<>();

    /** Whether the application has said that the group is new. */
    boolean mayBeginEarly;

    /** The voters, apart from a move under way. */
    List<Member> members;

    @Nullable
    Move move;

    /** The last generation that each node was seen to store without an earlier one. */
    final Map<NodeId, Integer> generations = new TreeMap<>();

    /** A voter that has long been waiting for its repair, although the faults have stopped. */
    @Nullable
    NodeId unrepaired;

    GroupPlan(int number, String engine, List<Member> founders, Ledger ledger, LedgerPositions positions) {
        this.number = number;
        this.engine = engine;
        this.founders = founders;
        this.ledger = ledger;
        this.positions = positions;
        this.members = founders;
    }

    boolean isVoter(NodeId node) {
        return members.stream().anyMatch(member -> member.id().equals(node));
    }

    /** Whether all other voters have dropped a generation that this one stores. */
    boolean isLeftBehind(NodeId node) {
        int own = generations.getOrDefault(node, 0);
        return members.stream()
                .map(Member::id)
                .allMatch(id -> id.equals(node) || generations.getOrDefault(id, 0) > own);
    }

    boolean isTarget(NodeId node) {
        return move != null && move.to.equals(node);
    }

    boolean belongsOn(NodeId node) {
        return isVoter(node) || isTarget(node);
    }
}
