package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.json.StatusJson;
import io.quorate.admin.status.CommandOptions;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The status of an application's group of three, whose leader is node 1. */
class StatusTextTest {

    private static StatusReply.Builder replica(int node) {
        StatusReply.Builder status = StatusReply.newBuilder()
                .setNode(node)
                .setMode("application")
                .setHealth("running")
                .setRole(node == 1 ? "leader" : "follower")
                .setLeading(node == 1)
                .setLeader(1)
                .setQuorum("majority")
                .setVersion("0.4.0")
                .setDataBytes(2_000);
        for (int id = 1; id <= 3; id++) {
            status.addMembers(MemberStatus.newBuilder()
                    .setNode(id)
                    .setVotes(true)
                    .setAddress("host" + id + ":7100")
                    .setSinceContactMillis(id == 3 ? 60_000 : 1));
        }
        return status;
    }

    private static NodeReplies replies(StatusReply.Builder... statuses) {
        NodeReplies nodes = new NodeReplies(new TreeMap<>(), new TreeMap<>());
        for (StatusReply.Builder status : statuses) {
            nodes.add("localhost:7200/" + status.getNode(), status.build());
        }
        return nodes;
    }

    private static List<String> lines(NodeReplies nodes) {
        StringWriter text = new StringWriter();
        new StatusText(nodes.replies(), Instant.now()).print(new PrintWriter(text));
        return text.toString().lines().map(line -> line.replaceAll(" +", " ")).toList();
    }

    @Test
    void replicasAreShownWithTheirPeerAddresses() {
        assertThat(lines(replies(replica(1), replica(2))))
                .contains("node role lag heard library data free address", "2 follower 0 now 0.4.0 2.0 kB - host2:7100")
                .anyMatch(line -> line.matches("3 down .* host3:7100"));
    }

    private static StatusReply.Builder started(int node, String engine, boolean hasTls) {
        return replica(node)
                .setEngine("raft")
                .setConfiguredEngine(engine)
                .setTransport("grpc")
                .setTransportTls(hasTls);
    }

    @Test
    void transportNamesItsNodesUnlessItHoldsForAllMembers() {
        assertThat(lines(replies(started(1, "raft", true), started(2, "raft", true), started(3, "raft", true))))
                .endsWith("engine raft, generation 0", "transport grpc with TLS");
        assertThat(lines(replies(started(1, "raft", true), started(2, "raft", true))))
                .endsWith("transport grpc with TLS at nodes 1 and 2");
    }

    @Test
    void configsThatDifferOrAreNotReportedAreNamed() {
        StatusReply.Builder old = replica(3).setEngine("raft").setTransport("grpc");

        assertThat(lines(replies(started(1, "paxos", true), started(2, "raft", false), old)))
                .endsWith(
                        "node 1 started with the engine paxos in the config, but raft runs",
                        "the engine in the config is unknown at node 3",
                        "transport grpc with TLS at node 1",
                        "transport grpc without TLS at node 2",
                        "transport grpc, TLS unknown at node 3");
        assertThat(StatusJson.of("", old.build()).toString()).contains("\"transportTls\":null");
    }

    @Test
    void versionIsTheNodesOwnOrElseWhatItLastAnnounced() {
        StatusReply.Builder first = replica(1).setApplicationVersionInUse(1);
        first.getMembersBuilderList().forEach(member -> member.setApplicationVersion(2));
        StatusReply.Builder rolledBack = replica(2);
        rolledBack.getMembersBuilder(1).setApplicationVersion(1);

        assertThat(lines(replies(first, rolledBack)))
                .contains(
                        "node role lag heard app library data free address",
                        "2 follower 0 now 1 0.4.0 2.0 kB - host2:7100",
                        "commands have required app version 1")
                .anyMatch(line -> line.matches("3 down .* 2 - - - host3:7100"));
    }

    @Test
    void groupOfANodeHasNoDataOfItsOwnAndCannotReplaceAMember() {
        NodeReplies nodes = replies(replica(1).setGroup(0), replica(2).setGroup(0));
        assertThat(lines(nodes)).contains("node role lag heard library free address");
        assertThat(StatusText.advice(nodes, any -> false, any -> false, CommandOptions.connecting(""))
                        .orElseThrow())
                .endsWith("call ReplicaNode.replace on a node with a new ID");
    }

    @Test
    void adviceNeverStartsAServer() {
        assertThat(StatusText.advice(
                        replies(replica(1), replica(2)), any -> true, any -> false, CommandOptions.connecting(" --x")))
                .contains("start node 3 again; if it has lost its data: quorate cluster replace 3 --x");
        assertThat(StatusText.advice(replies(replica(1)), any -> true, any -> false, CommandOptions.connecting("")))
                .hasValueSatisfying(text -> assertThat(text)
                        .startsWith("start the nodes that are down")
                        .contains("cluster recover --help (on one machine)"));
    }
}
