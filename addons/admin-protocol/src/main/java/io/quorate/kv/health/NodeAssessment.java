package io.quorate.kv.health;

import io.quorate.kv.health.NodeVerdict.Condition;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Computes the {@link NodeVerdict} of one member. If the member answered, the verdict follows its own status, unless
 * the leader has lost contact with it. If it did not answer, the verdict follows the leader's status, and then the
 * other nodes' connections to the member.
 */
final class NodeAssessment {

    /**
     * How long a member may be silent before it counts as down. This default applies if the node that observes the
     * member reports no such timeout in its status.
     */
    private static final long DOWN_AFTER_MILLIS = 5_000;

    /** How long two running members may be disconnected before their link counts as broken. */
    private static final long LINK_DOWN_MILLIS = 30_000;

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
        Condition condition = condition();
        return new NodeVerdict(
                node,
                votes,
                condition,
                condition == Condition.DOWN ? lostAt() : Optional.empty(),
                own.filter(StatusReply::getDiskFull).isPresent(),
                own.map(this::lag).orElseGet(this::lagWhenLost),
                optional(replies.sinceContact(node)),
                own.filter(reply -> condition == Condition.UP)
                        .map(NodeAssessment::role)
                        .orElse(""),
                own.map(reply -> reply.getClockAheadMillis() - reply.getClockBehindMillis())
                        .orElse(0L),
                own.map(StatusReply::getProgramProblem).orElse(""),
                own.map(this::concerns).orElse(List.of()));
    }

    private Condition condition() {
        return own.map(this::conditionFromStatus).orElseGet(this::conditionWithoutStatus);
    }

    /**
     * The concerns that the member reports, and its broken links to members that are up. A broken link matters, since
     * the cluster may need it for its next election.
     */
    private List<Concern> concerns(StatusReply reply) {
        Stream<Concern> links = reply.getLinksList().stream()
                .filter(link -> !link.getConnected())
                .filter(link -> !link.hasLostMillis() || link.getLostMillis() > LINK_DOWN_MILLIS)
                .filter(link -> Replies.member(reply, link.getNode()).isPresent())
                .filter(link -> isLongUp() && new NodeAssessment(replies, now, link.getNode()).isLongUp())
                .map(link -> new Concern(
                        "link-down",
                        "node " + node + " has no connection to node " + link.getNode(),
                        "check the network between the nodes",
                        "quorate status --links"));
        return Stream.concat(Concern.allOf(reply).stream(), links).toList();
    }

    private boolean isLongUp() {
        return condition() == Condition.UP
                && own.filter(reply -> reply.getUptimeMillis() > LINK_DOWN_MILLIS)
                        .isPresent();
    }

    private static String role(StatusReply reply) {
        return isElecting(reply) ? "electing" : reply.getRole();
    }

    /**
     * Whether the node is in an election. Between two campaigns, a voter without a leader reports itself as a follower.
     */
    private static boolean isElecting(StatusReply reply) {
        NodeRole role = NodeRole.of(reply);
        return role.isCampaigning() || (reply.getLeader() == 0 && role == NodeRole.FOLLOWER);
    }

    private static OptionalLong optional(Optional<Long> value) {
        return value.map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    private Condition conditionFromStatus(StatusReply reply) {
        NodeHealth health = NodeHealth.of(reply);
        if (health == NodeHealth.STARTING) {
            return Condition.STARTING;
        }
        if (health != NodeHealth.RUNNING) {
            return Condition.STOPPED;
        }
        boolean cutOff = leader.filter(known -> known.getNode() != node && !isInContact(known))
                .isPresent();
        return cutOff ? Condition.CUT_OFF : Condition.UP;
    }

    /**
     * Whether the observer is in contact with the member. A new leader may not have received a message from the member
     * yet, so it is also enough that the member is connected to the observer and names it as leader.
     */
    private boolean isInContact(StatusReply observer) {
        boolean follows = own.filter(reply -> reply.getLeader() == observer.getNode())
                        .isPresent()
                && Replies.link(observer, node).filter(LinkStatus::getConnected).isPresent();
        return follows || hasRecentContact(observer);
    }

    private boolean hasRecentContact(StatusReply observer) {
        long downAfter = observer.hasDownAfterMillis() ? observer.getDownAfterMillis() : DOWN_AFTER_MILLIS;
        return Replies.contact(observer, node)
                .filter(millis -> millis < downAfter)
                .isPresent();
    }

    /**
     * The condition of a member that did not answer the status request: {@code UNREACHED} if another node is connected
     * to it, otherwise {@code DOWN}. Connections to a machine that lost power stay open for a long time, so the member
     * is also down if the leader gets no messages from it. If there is no leader, a node in an election takes the
     * leader's place in this check, since it also contacts all voters.
     */
    private Condition conditionWithoutStatus() {
        Optional<StatusReply> witness = leader.or(() -> replies.informed().filter(NodeAssessment::isElecting));
        boolean silent = witness.filter(known -> !hasRecentContact(known)).isPresent();
        boolean linked = replies.linksTo(node).anyMatch(LinkStatus::getConnected);
        if (linked
                && silent
                && witness.filter(NodeAssessment::reportsOtherFounder).isPresent()) {
            return Condition.CUT_OFF;
        }
        return linked && !silent ? Condition.UNREACHED : Condition.DOWN;
    }

    /** Whether a node hears a member that runs, but has not begun the group with it. */
    private static boolean reportsOtherFounder(StatusReply reply) {
        return Concern.allOf(reply).stream().anyMatch(concern -> concern.kind().equals("founding"));
    }

    /** When the member went down: the time at which the last other node lost its connection to it. */
    private Optional<Instant> lostAt() {
        return replies.linksTo(node)
                .filter(LinkStatus::hasLostMillis)
                .map(LinkStatus::getLostMillis)
                .min(Comparator.naturalOrder())
                .or(() -> replies.sinceContact(node))
                .map(now::minusMillis);
    }

    /**
     * The number of entries that the member has not received, plus those that it has received but not applied. The
     * status replies were made at different times, so each count compares positions from the same reply where possible.
     */
    private OptionalLong lag(StatusReply reply) {
        long known = Math.max(matched(), reply.getDecided());
        long unsent =
                replies.informed().map(StatusReply::getDecided).orElse(known).longValue() - known;
        long unapplied = reply.getDecided() - reply.getApplied();
        return OptionalLong.of(Math.max(0, unsent) + Math.max(0, unapplied));
    }

    /**
     * The lag of a member that did not answer. It is unknown if the member went down before the current leader was
     * elected.
     */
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
