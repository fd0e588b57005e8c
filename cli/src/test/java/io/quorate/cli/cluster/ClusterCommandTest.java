package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.Cli;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.runtime.group.ContactWatch;
import io.quorate.server.node.Node;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ClusterCommandTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aNodeJoinsLearnsAndVotesAndTheLeaderLeaves(String engine) throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, engine)) {
            put(cluster, "before");
            Cli added = cluster.cluster(
                    "add", "4", "--address", cluster.address(4), "--client-address", cluster.endpoint(4));
            assertThat(added.exit()).as(added.err()).isZero();
            assertThat(added.out()).contains("node 4 is a learner");
            cluster.start(4);

            Cli promoted = cluster.cluster("promote", "4", "--wait", "60", "--json");
            assertThat(promoted.exit()).as(promoted.err()).isZero();
            assertThat(member(promoted, 4).get("role")).isEqualTo("voter");

            int leader = cluster.awaitLeader();
            Cli removed = cluster.cluster("remove", Integer.toString(leader), "--json");
            assertThat(removed.exit()).as(removed.err()).isZero();
            assertThat((List<?>) removed.json().get("members")).hasSize(3);
            cluster.stop(leader);

            put(cluster, "after");
            Cli status = cluster.cluster("status", "--json");
            assertThat(status.exit()).as(status.out() + status.err()).isZero();
            assertThat(((Number) status.json().get("leader")).intValue())
                    .isNotZero()
                    .isNotEqualTo(leader);
            Cli get = Cli.run("kv", "get", "before", "--endpoints", cluster.endpoint(4), "--timeout", "60");
            assertThat(get.out()).as(get.err()).contains("value");
        }
    }

    @Test
    void aServerHasNoGroupsAndIsNotFoundedTwice() throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft")) {
            put(cluster, "before");
            assertThat(cluster.cluster("members", "--group", "7").err()).contains("has no groups");
            Cli status = Cli.run("status", "--group", "7", "--endpoints", cluster.endpoint(1), "--timeout", "60");
            assertThat(status.err()).contains("has no groups");
            assertThat(cluster.cluster("reject", "1", "--yes").err()).contains("this is a key-value server");
            String leader = cluster.endpoint(cluster.awaitLeader());
            Cli found = Cli.run("cluster", "found", "--endpoints", leader, "--timeout", "60");
            assertThat(found.out()).as(found.err()).contains("nothing was changed");
        }
    }

    @Test
    void aNewNodeThatTheFolderLacksGetsItsLinesForTheConfig() throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft")) {
            Path config = Files.copy(directory.resolve("node-1.toml"), directory.resolve("quorate.toml"));
            String[] words = {
                "4", "--address", cluster.address(4), "--client-address", cluster.endpoint(4), "--dir=" + directory
            };
            String told = cluster.cluster("add", words).err();
            assertThat(told).contains("add these lines to " + config, "quorate up --dir");
            String lines = told.substring(told.indexOf("\n[["), told.indexOf("and run"));
            Files.writeString(config, lines, StandardOpenOption.APPEND);
            assertThat(cluster.cluster("add", words).err()).isEmpty();
        }
    }

    private static void put(GrowingCluster cluster, String key) {
        Cli put = Cli.run(
                "kv",
                "put",
                key,
                "value",
                "--endpoints",
                cluster.endpoints() + "," + cluster.endpoint(4),
                "--timeout",
                "60");
        assertThat(put.exit()).as(put.err()).isZero();
    }

    private static Map<?, ?> member(Cli members, int id) {
        return ((List<?>) members.json().get("members"))
                .stream()
                        .map(member -> (Map<?, ?>) member)
                        .filter(member -> ((Number) member.get("node")).intValue() == id)
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void engineIsSwitchedOnceAndShown() throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft")) {
            Cli unknown = cluster.cluster("switch-engine", "paxso");
            assertThat(unknown.exit()).isNotZero();
            assertThat(unknown.err()).contains("has no engine 'paxso'", "paxos, raft");

            Cli switched = cluster.cluster("switch-engine", "PAXOS", "--set", "consensus.paxos.quorum=Simple:2,2");
            assertThat(switched.out())
                    .as(switched.err())
                    .contains("switched from raft to paxos, generation 1", "consensus.engine = \"paxos\"");

            Cli again = cluster.cluster("switch-engine", "paxos", "--set", "quorum=simple:2,2", "--json");
            assertThat(again.out()).contains("\"changed\":false", "\"pending\":[]");
            TestNodes.await(() -> cluster.cluster("status").out().contains("healthy: "));
            assertThat(cluster.cluster("status").out())
                    .contains(
                            "engine paxos, generation 1",
                            "with the engine raft in the config, but paxos runs",
                            " without TLS",
                            "or change the engine: quorate cluster switch-engine raft --endpoints ");
        }
    }

    @Test
    void leadershipGoesToTheNamedVoterOrToTheMostUpToDate() throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft")) {
            int first = cluster.awaitLeader();
            int target = first % 3 + 1;
            Cli sent = cluster.cluster("transfer-leader", Integer.toString(target), "--json");
            assertThat(sent.exit()).as(sent.err()).isZero();
            assertThat(((Number) sent.json().get("leader")).intValue()).isEqualTo(target);
            TestNodes.await(() -> cluster.leader() == target);
            Cli away = cluster.cluster("transfer-leader");
            assertThat(away.exit()).as(away.err()).isZero();
            TestNodes.await(() -> cluster.leader() != target && cluster.leader() != 0);
            Cli nonsense = cluster.cluster("transfer-leader", "17");
            assertThat(nonsense.exit()).isNotZero();
            assertThat(nonsense.err()).contains("17");
        }
    }

    @Test
    void snapshotsDigestsAndExplanationsAreOfAllNodes() throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft")) {
            put(cluster, "key");
            // A put waits only for a majority, and a node that has applied nothing has no snapshot to take.
            for (int id = 1; id <= 3; id++) {
                Node node = cluster.node(id);
                TestNodes.await(() -> node.engineStatus().orElseThrow().applied() > 0);
            }
            Cli snapshots = cluster.cluster("snapshot", "--json");
            assertThat(snapshots.exit()).as(snapshots.err()).isZero();
            assertThat((List<?>) snapshots.json().get("snapshots"))
                    .hasSize(3)
                    .allMatch(row -> ((Number) ((Map<?, ?>) row).get("position")).longValue() > 0);
            TestNodes.await(() -> cluster.cluster("digest", "--json").exit() == 0);
            Cli digest = cluster.cluster("digest");
            assertThat(digest.out()).contains("all nodes have the same state");
            Cli explain = cluster.cluster("explain", "--json");
            assertThat((List<?>) explain.json().get("nodes"))
                    .hasSize(3)
                    .noneMatch(row -> "".equals(((Map<?, ?>) row).get("explanation")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aRebuildFindsMembersThatAreNotInTheConfig(String engine) throws Exception {
        try (GrowingCluster cluster =
                GrowingCluster.start(directory, engine, "consensus.storage=wal", "storage.wal.segment_bytes=1MiB")) {
            cluster.start(4);
            try (KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(cluster.endpoint(1))))) {
                admin.add(
                        new Member(NodeId.of(4), cluster.address(4), cluster.endpoint(4), Member.Role.LEARNER),
                        OptionalLong.empty());
                TestNodes.await(() -> cluster.cluster("digest").exit() == 0);
                admin.promote(NodeId.of(4), OptionalLong.empty());
                admin.transferLeadership(Optional.of(NodeId.of(4)));
                admin.remove(NodeId.of(2), OptionalLong.empty(), true);
                admin.remove(NodeId.of(3), OptionalLong.empty(), true);
                admin.demote(NodeId.of(1), OptionalLong.empty(), true);
            }
            cluster.stop(1);
            cluster.stop(2);
            cluster.stop(3);
            assertThat(Node.rebuild(cluster.config(1))).isPositive();
        }
    }

    @Test
    void digestsAreComparedWhileClientsWrite() throws IOException {
        AtomicBoolean isOver = new AtomicBoolean();
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft");
                KvClient client = KvClient.create(TestNodes.patient(List.of(cluster.endpoint(1))))) {
            for (int writer = 0; writer < 16; writer++) {
                writeUntil(isOver, client);
            }
            TestNodes.await(() -> cluster.node(1).engineStatus().orElseThrow().applied() > 500);
            TestNodes.await(() -> {
                long ahead = cluster.node(1).engineStatus().orElseThrow().applied() + 300;
                StatusReply reply = client.status(StatusRequest.newBuilder()
                                .setDigest(true)
                                .setDigestPosition(ahead)
                                .build())
                        .join();
                return reply.getDigestOfSnapshot() && reply.getDigestPosition() == ahead;
            });
            assertThat(cluster.cluster("digest").out()).contains("all nodes have the same state");
            isOver.set(true);
        }
    }

    private static void writeUntil(AtomicBoolean isOver, KvClient client) {
        if (!isOver.get()) {
            client.put("default", Bytes.utf8("key"), Bytes.utf8("value"))
                    .thenRunAsync(() -> writeUntil(isOver, client));
        }
    }

    @Test
    void invalidChangesAreRefusedAndChangeNothing() throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft")) {
            Cli before = cluster.cluster("members", "--json");
            assertThat(cluster.cluster("promote", "9", "--no-wait").exit()).isEqualTo(2);
            assertThat(cluster.cluster("promote", "none").exit()).isEqualTo(2);
            Cli unreachable = cluster.cluster("add", "4", "--address", "a", "--client-address", "b");
            assertThat(unreachable.exit()).isEqualTo(2);
            Cli other = cluster.cluster("add", "2", "--address", "elsewhere");
            assertThat(other.exit()).isEqualTo(2);
            assertThat(other.err()).contains("node 2 is a member already");
            Cli twice = cluster.cluster("add", "5", "--address", cluster.address(1));
            assertThat(twice.exit()).isNotZero();
            assertThat(twice.err()).contains("address");
            Cli stale = cluster.cluster("remove", "3", "--if-version", "77");
            assertThat(stale.exit()).isEqualTo(1);
            assertThat(stale.err()).contains("not 77");
            Cli far = cluster.cluster("add", "4", "--address", "nowhere", "--voter", "--wait", "1");
            assertThat(far.exit()).isEqualTo(1);
            assertThat(far.err()).contains("has not caught up in 1 s").contains("is it running?");
            Cli gone = cluster.cluster("remove", "4");
            assertThat(gone.exit()).as(gone.err()).isZero();
            Cli after = cluster.cluster("members", "--json");
            assertThat(after.json().get("members"))
                    .asString()
                    .contains("node=1")
                    .doesNotContain("node=4");
            assertThat((List<?>) before.json().get("members")).hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void noVoteIsTakenAwayThatTheClusterNeeds(String engine) throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, engine)) {
            int down = cluster.awaitLeader() % 3 + 1;
            String needed = Integer.toString(down % 3 + 1);
            TestNodes.await(() -> cluster.silenceMillis(down).orElse(-1) >= 0);
            cluster.stop(down);
            TestNodes.await(() -> cluster.silenceMillis(down).stream().anyMatch(ContactWatch::isSilent));
            for (String command : List.of("remove", "demote")) {
                Cli refused = cluster.cluster(command, needed);
                assertThat(refused.err()).contains("do not answer: [" + down + "]");
                assertThat(refused.exit()).as(refused.out()).isEqualTo(1);
            }
            put(cluster, "after");
            Cli removed = cluster.cluster("remove", Integer.toString(down));
            assertThat(removed.exit()).as(removed.err()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aMemberKeepsItsNumberWhenItsAddressChanges(String engine) throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, engine)) {
            Cli nothing = cluster.cluster("move", "2");
            assertThat(nothing.exit()).isEqualTo(2);
            Cli moved = cluster.cluster("move", "2", "--client-address", "db2:1", "--json");
            assertThat(moved.exit()).as(moved.err()).isZero();
            assertThat(member(moved, 2).get("clientAddress")).isEqualTo("db2:1");
            assertThat(member(moved, 2).get("address")).isEqualTo(cluster.address(2));
            assertThat(member(moved, 2).get("role")).isEqualTo("voter");
        }
    }

    @Test
    void closedNodeNamesTheSettingThatOpensItAndIsNotChanged() throws IOException {
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft", "server.admin=closed")) {
            for (String[] command : List.of(
                    new String[] {"members"},
                    new String[] {"remove", "1"},
                    new String[] {"transfer-leader"},
                    new String[] {"snapshot"})) {
                String[] args = java.util.Arrays.copyOfRange(command, 1, command.length);
                Cli refused = cluster.cluster(command[0], args);
                assertThat(refused.exit()).as(command[0]).isEqualTo(1);
                assertThat(refused.err()).contains("server.admin = \"local\"");
            }
            assertThat(cluster.node(cluster.awaitLeader())
                            .engineStatus()
                            .orElseThrow()
                            .membership()
                            .contains(NodeId.of(1)))
                    .isTrue();
            assertThat(cluster.cluster("status").exit()).isZero();
        }
    }

    @Test
    void aStandaloneNodeHasNoAdministration() throws IOException {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            Cli members = Cli.run("cluster", "members", "--endpoints", nodes.address(1));
            assertThat(members.exit()).isEqualTo(1);
            assertThat(members.err()).contains("the server at this address takes no calls of" + " operators");
        }
    }

    @Test
    void aStandaloneNodeSendsABackup() throws IOException {
        try (TestNodes nodes = TestNodes.standaloneForOperators(directory)) {
            assertThat(Cli.run("kv", "put", "k", "v", "--endpoints", nodes.address(1))
                            .exit())
                    .isZero();
            Path file = directory.resolve("state.backup");
            Cli saved = Cli.run("cluster", "backup", file.toString(), "--endpoints", nodes.address(1));
            assertThat(saved.exit()).as(saved.err()).isZero();
            assertThat(file).isNotEmptyFile();
            Cli members = Cli.run("cluster", "members", "--endpoints", nodes.address(1));
            assertThat(members.exit()).isEqualTo(1);
            assertThat(members.err()).contains("no calls of operators but backups");
        }
    }
}
