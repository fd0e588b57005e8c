package io.quorate.kv.health;

import io.quorate.api.NodeId;
import io.quorate.kv.health.ClusterVerdict.State;
import io.quorate.kv.health.NodeVerdict.Condition;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.support.QuorumRule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** Computes a {@link ClusterVerdict} from the status replies of the cluster's nodes. */
final class Assessment {

    private static final String STANDALONE_MODE = "standalone";

    private final Replies replies;
    private final Instant now;

    Assessment(Replies replies, Instant now) {
        this.replies = replies;
        this.now = now;
    }

    ClusterVerdict verdict() {
        Optional<StatusReply> informed = replies.informed();
        if (informed.isEmpty()) {
            return new ClusterVerdict(State.UNREACHED, 0, List.of(), OptionalInt.empty());
        }
        return informed.get().getMode().equals(STANDALONE_MODE)
                ? standalone(informed.get())
                : replicated(informed.get());
    }

    private static ClusterVerdict standalone(StatusReply only) {
        boolean runs = NodeHealth.of(only) == NodeHealth.RUNNING;
        NodeVerdict node = new NodeVerdict(
                only.getNode(),
                true,
                runs ? Condition.UP : Condition.STOPPED,
                Optional.empty(),
                only.getDiskFull(),
                OptionalLong.of(0),
                OptionalLong.empty(),
                runs ? NodeRole.STANDALONE.word() : "",
                0,
                only.getProgramProblem(),
                Concern.allOf(only));
        if (!runs) {
            return new ClusterVerdict(State.NO_QUORUM, 0, List.of(node), OptionalInt.empty());
        }
        return new ClusterVerdict(
                only.getDiskFull() ? State.READ_ONLY : servingState(List.of(node)),
                only.getNode(),
                List.of(node),
                only.getDiskFull() ? OptionalInt.empty() : OptionalInt.of(0));
    }

    private ClusterVerdict replicated(StatusReply informed) {
        List<NodeVerdict> nodes = new ArrayList<>();
        for (MemberStatus member : informed.getMembersList()) {
            nodes.add(new NodeAssessment(replies, now, member.getNode()).verdict(member.getVotes()));
        }
        List<NodeId> voters = voters(nodes, node -> true);
        Set<NodeId> up = new HashSet<>(voters(nodes, node -> node.condition().isUp()));
        Optional<QuorumRule> reportedRule = QuorumRule.find(informed.getQuorum(), voters);
        QuorumRule rule = reportedRule
                .or(() -> QuorumRule.find(QuorumRule.MAJORITY, voters))
                .orElseThrow();
        int leader = leader(informed, nodes);
        // If the quorum rule is unknown, a leader is taken as proof that there is a quorum.
        if (leader == 0 || (reportedRule.isPresent() && !rule.canDecide(up))) {
            State state = rule.canElect(up) ? State.NO_LEADER : State.NO_QUORUM;
            return new ClusterVerdict(state, 0, nodes, OptionalInt.empty());
        }
        if (informed.getFailedCommands().getWaitingPosition() > 0) {
            return new ClusterVerdict(State.WAITING, leader, nodes, OptionalInt.empty());
        }
        // The cluster is read-only if full disks leave too few voters for a quorum. The leader uses
        // the same rule to decide whether to refuse writes.
        Set<NodeId> storing =
                new HashSet<>(voters(nodes, node -> node.condition().isUp() && !node.diskFull()));
        State state = storing.equals(up) || rule.canDecide(storing) ? servingState(nodes) : State.READ_ONLY;
        return new ClusterVerdict(
                state,
                leader,
                nodes,
                reportedRule.isPresent() && state.serves()
                        ? OptionalInt.of(rule.bearableLosses(up))
                        : OptionalInt.empty());
    }

    /** The state of a cluster that takes writes. */
    private static State servingState(List<NodeVerdict> nodes) {
        return nodes.stream().allMatch(NodeVerdict::isHealthy) ? State.HEALTHY : State.DEGRADED;
    }

    private static List<NodeId> voters(List<NodeVerdict> nodes, Predicate<NodeVerdict> which) {
        return nodes.stream()
                .filter(NodeVerdict::votes)
                .filter(which)
                .map(node -> NodeId.of(node.node()))
                .toList();
    }

    /**
     * The leader's id, or 0 if no leader is known. A leader that is unreachable from here still counts if other nodes
     * are connected to it and follow it.
     */
    private int leader(StatusReply informed, List<NodeVerdict> nodes) {
        if (replies.leading().isPresent()) {
            return informed.getNode();
        }
        return nodes.stream()
                .filter(node -> node.node() == informed.getLeader())
                .filter(node -> node.condition() == Condition.UNREACHED)
                .mapToInt(NodeVerdict::node)
                .findFirst()
                .orElse(0);
    }
}
