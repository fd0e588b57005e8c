package io.quorate.admin.status;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.kv.health.ClusterVerdict.State;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.MemberHealth;
import io.quorate.support.QuorumRule;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The health of a cluster as its leader sees it; no other node is in contact with all members. */
public final class ClusterHealth {

    /** The shortest silence after which a member counts as down. */
    private static final long DOWN_AFTER_MILLIS_MIN = 5_000;

    /** The number of missed heartbeats after which a member counts as down. */
    private static final int HEARTBEATS_MISSED = 3;

    /** The setting for the heartbeat interval, in the engines that have it. */
    private static final String HEARTBEAT = "heartbeat_interval";

    private ClusterHealth() {}

    /**
     * How long a member may be silent before it counts as down, given the heartbeat interval in the engine's settings.
     */
    public static Duration downAfter(Settings engine) {
        Duration least = Duration.ofMillis(DOWN_AFTER_MILLIS_MIN);
        if (!engine.keys().contains(HEARTBEAT)) {
            return least;
        }
        Duration missed = engine.duration(HEARTBEAT).multipliedBy(HEARTBEATS_MISSED);
        return missed.compareTo(least) > 0 ? missed : least;
    }

    /** The health of a node that is no member of a group. */
    public static ClusterHealthReply standalone(NodeId self, String clientAddress, boolean failed) {
        return ClusterHealthReply.newBuilder()
                .setHealth(failed ? "unhealthy" : "healthy")
                .setLeader(self.value())
                .addMembers(MemberHealth.newBuilder()
                        .setNode(self.value())
                        .setClientAddress(clientAddress)
                        .setVotes(true)
                        .setUp(!failed))
                .build();
    }

    /**
     * Healthy if all members are up; degraded if enough voters are up to serve clients; otherwise unhealthy.
     *
     * @param quorum the quorum rule, in the notation of {@link QuorumRule}
     * @param downAfter the silence after which a member counts as down
     * @param clientAddress the address at which a member serves clients; empty if it is not known
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.NotLeader} if this node does not lead
     */
    public static ClusterHealthReply replicated(
            EngineStatus status, String quorum, Duration downAfter, Function<Member, String> clientAddress) {
        if (!status.leading()) {
            throw new ConsensusError.NotLeader(status.leader().flatMap(status.membership()::member)).asException();
        }
        Map<NodeId, Long> sinceContact = new HashMap<>();
        status.peers().forEach(peer -> sinceContact.put(peer.id(), peer.sinceContactMillis()));
        ClusterHealthReply.Builder reply =
                ClusterHealthReply.newBuilder().setLeader(status.node().value());
        Set<NodeId> up = new HashSet<>();
        for (Member member : status.membership().members()) {
            long since = sinceContact.getOrDefault(member.id(), -1L);
            boolean isUp = member.id().equals(status.node()) || (since >= 0 && since < downAfter.toMillis());
            if (isUp) {
                up.add(member.id());
            }
            reply.addMembers(health(member, clientAddress.apply(member), isUp, since));
        }
        return reply.setHealth(word(status.membership(), up, quorum)).build();
    }

    /** The same reply, but degraded instead of healthy if a member reports a concern. */
    public static ClusterHealthReply considering(ClusterHealthReply reply, Predicate<NodeId> needsPerson) {
        boolean isDegraded = reply.getHealth().equals(State.HEALTHY.health())
                && reply.getMembersList().stream().anyMatch(member -> needsPerson.test(NodeId.of(member.getNode())));
        return isDegraded ? reply.toBuilder().setHealth(State.DEGRADED.health()).build() : reply;
    }

    private static String word(Membership members, Set<NodeId> up, String quorum) {
        if (up.size() == members.members().size()) {
            return "healthy";
        }
        boolean serves = QuorumRule.find(quorum, members.voters())
                .or(() -> QuorumRule.find(QuorumRule.MAJORITY, members.voters()))
                .filter(rule -> rule.canDecide(up))
                .isPresent();
        return serves ? "degraded" : "unhealthy";
    }

    private static MemberHealth health(Member member, String clientAddress, boolean up, long sinceContactMillis) {
        MemberHealth.Builder health = MemberHealth.newBuilder()
                .setNode(member.id().value())
                .setClientAddress(clientAddress)
                .setVotes(member.isVoter())
                .setUp(up);
        if (sinceContactMillis >= 0) {
            health.setSinceContactMillis(sinceContactMillis);
        }
        return health.build();
    }
}
