package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.status.CommandOptions;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeRepliesTest {

    private static final CommandOptions IN_FOLDER = new CommandOptions("quorate", " --dir d", "", "");

    @Test
    void eachClusterAndEachStandaloneNodeIsJudgedAlone() {
        StatusReply alone = StatusReply.newBuilder()
                .setCluster("quorate")
                .setNode(1)
                .setMode("standalone")
                .build();
        StatusReply member = alone.toBuilder()
                .setMode("replicated")
                .addMembers(MemberStatus.newBuilder().setNode(1))
                .build();
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        nodes.replies().put("a:1", alone);
        assertThat(StatusCommand.verdicts(nodes.clusters()).toString()).startsWith("{\"verdict\"");
        nodes.replies().put("b:1", alone);
        nodes.replies().put("c:1", member);
        nodes.replies().put("d:1", member);
        assertThat(nodes.clusters().keySet()).containsExactly("quorate", "quorate at a:1", "quorate at b:1");
        assertThat(StatusCommand.verdicts(nodes.clusters()).toString()).startsWith("{\"clusters\"");
    }

    @Test
    void aMemberThatAnswersIsNotSoughtUnderTheNameThatOnlyOthersKnow() {
        StatusReply first = StatusReply.newBuilder()
                .setCluster("quorate")
                .setNode(1)
                .addMembers(member(1, "quorate-1:50051"))
                .addMembers(member(2, "quorate-2:50051"))
                .addMembers(member(3, "quorate-3:50051"))
                .build();
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        nodes.replies().put("localhost:50051", first);
        nodes.replies().put("localhost:50052", first.toBuilder().setNode(2).build());
        assertThat(nodes.missingMembers()).containsExactly("quorate-3:50051");
    }

    @Test
    void digestsAreNotEqualWhileAMemberWasNotAsked() {
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        nodes.add(
                "balancer:1",
                StatusReply.newBuilder()
                        .setNode(1)
                        .addMembers(member(1, "balancer:1"))
                        .addMembers(member(2, "balancer:1"))
                        .addMembers(member(3, ""))
                        .build());

        assertThat(DigestRounds.verdict(DigestRounds.withMissingReplicas(nodes)))
                .isEqualTo(DigestRounds.Verdict.OPEN);
        assertThat(nodes.failures()).containsOnlyKeys("node 2", "node 3");
    }

    /** Node 2 of two, which has lost node 1. */
    private static NodeReplies left() {
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        nodes.add(
                "b:1",
                StatusReply.newBuilder()
                        .setNode(2)
                        .setHealth("running")
                        .setQuorum("majority")
                        .addMembers(member(1, "a:1").toBuilder().setVotes(true))
                        .addMembers(member(2, "b:1").toBuilder().setVotes(true))
                        .addLinks(LinkStatus.newBuilder()
                                .setNode(1)
                                .setAddress("a:2")
                                .setRoundTripNanos(5_000_000)
                                .setProblem("refused"))
                        .setExplanation("waits; no connection to node 1: refused; alone")
                        .build());
        nodes.failures().put("a:1", "no server at a:1");
        return nodes;
    }

    @Test
    void aDeadNodeIsExplainedOnceAndInItsPlace() {
        assertThat(ClusterExplainCommand.lines(left()))
                .containsExactly("node 1: no server at a:1", "node 2: waits; alone");
    }

    @Test
    void aStartIsAdvisedOnlyWhereItHelps() {
        assertThat(StatusText.advice(left(), node -> node == 1, node -> false, IN_FOLDER))
                .contains("start what is down: quorate up --dir d");
        assertThat(StatusText.advice(left(), node -> false, node -> false, IN_FOLDER))
                .contains("see why: quorate cluster explain --dir d");
    }

    @Test
    void aReplacementIsNotAdvisedWithoutAQuorum() {
        assertThat(StatusText.advice(left(), node -> false, node -> true, IN_FOLDER))
                .contains("see why: quorate cluster explain --dir d");
    }

    @Test
    void aConcernIsFollowedByItsCommandAndNoOtherAdvice() {
        StatusReply.Builder alone =
                StatusReply.newBuilder().setNode(1).setMode("standalone").setHealth("running");
        alone.addConcernsBuilder().setProblem("it is late").setRemedy("look").setCommand("date");
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        nodes.add("a:1", alone.build());

        assertThat(StatusText.remedies(nodes, IN_FOLDER)).containsExactly("look: date");
        assertThat(StatusText.advice(nodes, node -> true, node -> false, IN_FOLDER))
                .isEmpty();
    }

    @Test
    void aDeadLinkHasNoRoundTripAndItsProblemBelowTheTable() {
        StringWriter text = new StringWriter();
        LinkTable.print(new PrintWriter(text), left().replies().values());
        assertThat(text.toString()).containsPattern("a:2 +down +- ").contains("2 -> 1: refused");
    }

    @Test
    void newerRepliesReplaceOldOnesAndFailuresDoNot() {
        NodeReplies nodes = left();
        StatusReply newer =
                nodes.replies().firstEntry().getValue().toBuilder().setEpoch(9).build();
        nodes.renew(endpoint -> CompletableFuture.completedFuture(newer));
        nodes.renew(endpoint -> CompletableFuture.failedFuture(new IllegalStateException()));
        assertThat(nodes.replies()).containsExactly(Map.entry("b:1", newer));
    }

    private static MemberStatus member(int node, String address) {
        return MemberStatus.newBuilder().setNode(node).setClientAddress(address).build();
    }
}
