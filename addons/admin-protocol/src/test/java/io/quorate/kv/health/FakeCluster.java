package io.quorate.kv.health;

import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The replies of a cluster in which node 1 leads, and what a test changes in them. */
final class FakeCluster {

    static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private final TreeMap<Integer, StatusReply> replies = new TreeMap<>();

    FakeCluster(int voters, int learners) {
        for (int node = 1; node <= voters + learners; node++) {
            replies.put(node, reply(node, voters, learners));
        }
    }

    private static StatusReply reply(int self, int voters, int learners) {
        StatusReply.Builder reply = StatusReply.newBuilder()
                .setNode(self)
                .setMode("replicated")
                .setHealth("running")
                .setRole(self == 1 ? "leader" : "follower")
                .setLeading(self == 1)
                .setLeader(1)
                .setEpoch(5)
                .setDecided(100)
                .setApplied(100)
                .setQuorum("majority");
        for (int node = 1; node <= voters + learners; node++) {
            MemberStatus.Builder member =
                    MemberStatus.newBuilder().setNode(node).setVotes(node <= voters);
            if (node != self && (self == 1 || node == 1)) {
                member.setSinceContactMillis(30);
            }
            if (self == 1 && node != 1) {
                member.setMatched(100);
            }
            reply.addMembers(member);
            if (node != self) {
                reply.addLinks(LinkStatus.newBuilder().setNode(node).setConnected(true));
            }
        }
        return reply.build();
    }

    FakeCluster with(int node, UnaryOperator<StatusReply.Builder> change) {
        replies.computeIfPresent(
                node, (number, reply) -> change.apply(reply.toBuilder()).build());
        return this;
    }

    FakeCluster withAll(UnaryOperator<StatusReply.Builder> change) {
        List.copyOf(replies.keySet()).forEach(node -> with(node, change));
        return this;
    }

    /** The node has ended, and the others noticed {@code millis} ago. */
    FakeCluster lost(int lost, long millis) {
        replies.remove(lost);
        return withAll(reply -> {
            reply.getLinksBuilderList().stream()
                    .filter(link -> link.getNode() == lost)
                    .forEach(link -> link.setConnected(false).setLostMillis(millis));
            reply.getMembersBuilderList().stream()
                    .filter(member -> member.getNode() == lost)
                    .filter(MemberStatus.Builder::hasSinceContactMillis)
                    .forEach(member -> member.setSinceContactMillis(millis));
            return reply;
        });
    }

    /** The node does not answer here, and the others notice nothing. */
    FakeCluster unreached(int node) {
        replies.remove(node);
        return this;
    }

    /** The others follow another leader, which has not heard of those that are lost. */
    FakeCluster ledBy(int leader) {
        return withAll(reply -> {
            boolean leads = reply.getNode() == leader;
            reply.setLeading(leads).setLeader(leader).setEpoch(6);
            reply.getMembersBuilderList().forEach(member -> heard(member, reply, leader));
            return reply;
        });
    }

    private void heard(MemberStatus.Builder member, StatusReply.Builder observer, int leader) {
        member.clearSinceContactMillis().clearMatched();
        boolean up = replies.containsKey(member.getNode());
        boolean leads = observer.getNode() == leader;
        if (up && member.getNode() != observer.getNode() && (leads || member.getNode() == leader)) {
            member.setSinceContactMillis(20);
        }
        if (leads && member.getNode() != leader) {
            member.setMatched(up ? 100 : 0);
        }
    }

    ClusterVerdict verdict() {
        return ClusterVerdict.of(replies.values(), NOW);
    }

    String text() {
        return verdict().text(at -> at.toString().substring(11, 16));
    }
}
