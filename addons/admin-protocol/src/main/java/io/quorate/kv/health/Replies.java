package io.quorate.kv.health;

import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The status replies of the nodes of a cluster: each describes the node itself and its view of the others. */
final class Replies {

    private final Map<Integer, StatusReply> byNode = new TreeMap<>();

    Replies(Collection<StatusReply> replies) {
        replies.forEach(reply -> byNode.put(reply.getNode(), reply));
    }

    /** The reply of a node; empty if the node did not answer. */
    Optional<StatusReply> of(int node) {
        return Optional.ofNullable(byNode.get(node));
    }

    /**
     * The reply of the leader. If several nodes claim to lead, the one with the highest epoch counts: the others have
     * not learned of that epoch yet.
     */
    Optional<StatusReply> leading() {
        return newest(running().filter(StatusReply::getLeading));
    }

    /**
     * The reply of the best-informed node: the leader, or else the node with the highest epoch and committed position.
     * Running nodes are preferred.
     */
    Optional<StatusReply> informed() {
        return leading().or(() -> newest(running())).or(() -> newest(byNode.values().stream()));
    }

    private static Optional<StatusReply> newest(Stream<StatusReply> replies) {
        return replies.max(Comparator.comparingLong(StatusReply::getEpoch).thenComparingLong(StatusReply::getDecided));
    }

    private Stream<StatusReply> running() {
        return byNode.values().stream().filter(reply -> NodeHealth.of(reply) == NodeHealth.RUNNING);
    }

    /** The connections of the other running nodes to {@code node}. */
    Stream<LinkStatus> linksTo(int node) {
        return running().flatMap(other -> link(other, node).stream());
    }

    /** The milliseconds since any other node last received a message from {@code node}. */
    Optional<Long> sinceContact(int node) {
        return running()
                .filter(other -> other.getNode() != node)
                .flatMap(other -> contact(other, node).stream())
                .min(Comparator.naturalOrder());
    }

    static Optional<LinkStatus> link(StatusReply observer, int node) {
        return observer.getLinksList().stream()
                .filter(link -> link.getNode() == node)
                .findFirst();
    }

    static Optional<MemberStatus> member(StatusReply observer, int node) {
        return observer.getMembersList().stream()
                .filter(member -> member.getNode() == node)
                .findFirst();
    }

    /** The milliseconds since the observer last received a message from the node. */
    static Optional<Long> contact(StatusReply observer, int node) {
        return member(observer, node)
                .filter(MemberStatus::hasSinceContactMillis)
                .map(MemberStatus::getSinceContactMillis);
    }
}
