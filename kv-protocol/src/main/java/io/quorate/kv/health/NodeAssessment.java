package io.quorate.kv.health;

import io.quorate.kv.health.NodeVerdict.Condition;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Judges one member of a cluster. If the member answers, its own status counts, unless the leader
 * does not hear it. If it is silent, the status of the leader decides, and then the links of the
 * other nodes.
 */
final class NodeAssessment {

    /** The silence after which a member is down, if a node's status does not name its own limit. */
    private static final long DOWN_AFTER_MILLIS = 5_000;

    private final Replies replies;
    private final Instant now;
    private final int node;
    private final Optional<StatusReply> own;
    private final Optional<StatusReply> leader;

    NodeAssessment(Replies replies, Instant now, int node) {
        this.replies = replies;
        this.now = now;
        this.node = node;
        this.own = replies.of(node);
        this.leader = replies.leading();
    }

    NodeVerdict verdict(boolean votes) {
        Condition condition = own.map(this::told).orElseGet(this::unheard);
        return new NodeVerdict(
                node,
                votes,
                condition,
                condition == Condition.DOWN ? lostAt() : Optional.empty(),
                own.filter(StatusReply::getDiskFull).isPresent(),
                own.map(this::lag).orElseGet(this::lagWhenLost),
                optional(replies.sinceContact(node)),
                own.filter(reply -> condition == Condition.UP).map(NodeAssessment::role).orElse(""),
                own.map(reply -> reply.getClockAheadMillis() - reply.getClockBehindMillis())
                        .orElse(0L),
                own.map(StatusReply::getProgramProblem).orElse(""));
    }

    private static String role(StatusReply reply) {
        return elects(reply) ? "electing" : reply.getRole();
    }

    /** Between two attempts, a voter without a leader calls itself a follower. */
    private static boolean elects(StatusReply reply) {
        NodeRole role = NodeRole.of(reply);
        return role.isCampaigning() || (reply.getLeader() == 0 && role == NodeRole.FOLLOWER);
    }

    private static OptionalLong optional(Optional<Long> value) {
        return value.map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    private Condition told(StatusReply reply) {
        NodeHealth health = NodeHealth.of(reply);
        if (health == NodeHealth.STARTING) {
            return Condition.STARTING;
        }
        if (health != NodeHealth.RUNNING) {
            return Condition.STOPPED;
        }
        boolean alone =
                leader.filter(known -> known.getNode() != node && !hears(known)).isPresent();
        return alone ? Condition.CUT_OFF : Condition.UP;
    }

    /**
     * A new leader may not have heard a node yet; then the node's own word and the link must do.
     */
    private boolean hears(StatusReply observer) {
        boolean follows =
                own.filter(reply -> reply.getLeader() == observer.getNode()).isPresent()
                        && Replies.link(observer, node)
                                .filter(LinkStatus::getConnected)
                                .isPresent();
        return follows || heardLately(observer);
    }

    private boolean heardLately(StatusReply observer) {
        long downAfter =
                observer.hasDownAfterMillis() ? observer.getDownAfterMillis() : DOWN_AFTER_MILLIS;
        return Replies.contact(observer, node).filter(millis -> millis < downAfter).isPresent();
    }

    /**
     * Connections to a machine without power stay open for long, so a leader that hears nothing is
     * right. So is a node that finds no leader, since it calls on all others.
     */
    private Condition unheard() {
        Optional<StatusReply> caller =
                leader.or(() -> replies.informed().filter(NodeAssessment::elects));
        boolean silent = caller.filter(known -> !heardLately(known)).isPresent();
        boolean linked = replies.linksTo(node).anyMatch(LinkStatus::getConnected);
        return linked && !silent ? Condition.UNREACHED : Condition.DOWN;
    }

    /** A node is up as long as one other is connected to it. */
    private Optional<Instant> lostAt() {
        return replies.linksTo(node)
                .filter(LinkStatus::hasLostMillis)
                .map(LinkStatus::getLostMillis)
                .min(Comparator.naturalOrder())
                .or(() -> replies.sinceContact(node))
                .map(now::minusMillis);
    }

    /** Adds differences within one reply each, since replies are of different moments. */
    private OptionalLong lag(StatusReply reply) {
        long known = Math.max(matched(), reply.getDecided());
        long unsent =
                replies.informed().map(StatusReply::getDecided).orElse(known).longValue() - known;
        long unapplied = reply.getDecided() - reply.getApplied();
        return OptionalLong.of(Math.max(0, unsent) + Math.max(0, unapplied));
    }

    /** A new leader does not know the data of a node that was lost before. */
    private OptionalLong lagWhenLost() {
        return leader.isPresent() && matched() > 0
                ? OptionalLong.of(Math.max(0, leader.get().getDecided() - matched()))
                : OptionalLong.empty();
    }

    private long matched() {
        return leader.flatMap(known -> Replies.member(known, node))
                .filter(MemberStatus::hasSinceContactMillis)
                .map(MemberStatus::getMatched)
                .orElse(0L);
    }
}
