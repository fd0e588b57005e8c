package io.quorate.kv.client;

import io.quorate.admin.v1.MembersReply;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The members of a cluster, as one of its nodes sees them.
 *
 * @param node the node that answered
 * @param membership the current members, with their version
 * @param leader the leader that the node knows of
 * @param epoch the highest epoch (term) that the node has seen
 * @param decided the highest log position that the node knows to be committed
 * @param progress the progress of the other members, as far as this node knows it; only a leader knows all of it
 */
public record ClusterMembers(
        NodeId node,
        Membership membership,
        Optional<NodeId> leader,
        long epoch,
        long decided,
        Map<NodeId, Progress> progress) {

    /**
     * The progress of another member.
     *
     * @param matched the highest log position known to be durable on the member; -1 if unknown
     * @param sinceContactMillis the time since the member's last message; -1 if there was none
     */
    public record Progress(long matched, long sinceContactMillis) {}

    public ClusterMembers {
        progress = Collections.unmodifiableMap(new TreeMap<>(progress));
    }

    /** The number of committed log positions that a member lacks, if known. */
    public Optional<Long> lag(NodeId member) {
        return Optional.ofNullable(progress.get(member))
                .filter(known -> known.matched() >= 0)
                .map(known -> Math.max(0, decided - known.matched()));
    }

    /** This view, with the members after a change. */
    ClusterMembers after(Membership changed) {
        Map<NodeId, Progress> remaining = new TreeMap<>(progress);
        remaining.keySet().removeIf(member -> !changed.contains(member));
        return new ClusterMembers(node, changed, leader.filter(changed::contains), epoch, decided, remaining);
    }

    static ClusterMembers of(MembersReply reply) {
        List<Member> members = new ArrayList<>();
        Map<NodeId, Progress> progress = new TreeMap<>();
        for (io.quorate.admin.v1.Member member : reply.getMembersList()) {
            NodeId id = NodeId.of(member.getNode());
            members.add(new Member(
                    id,
                    member.getAddress(),
                    member.getClientAddress(),
                    member.getVotes() ? Member.Role.VOTER : Member.Role.LEARNER));
            if (member.getNode() != reply.getNode()) {
                progress.put(
                        id,
                        new Progress(
                                member.hasMatched() ? member.getMatched() : -1,
                                member.hasSinceContactMillis() ? member.getSinceContactMillis() : -1));
            }
        }
        return new ClusterMembers(
                NodeId.of(reply.getNode()),
                new Membership(reply.getVersion(), members),
                reply.getLeader() == 0 ? Optional.empty() : Optional.of(NodeId.of(reply.getLeader())),
                reply.getEpoch(),
                reply.getDecided(),
                progress);
    }
}
