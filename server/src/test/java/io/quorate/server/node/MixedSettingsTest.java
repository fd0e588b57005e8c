package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters in the middle of a change of their settings. */
@Tag("slow")
class MixedSettingsTest {
    private static final Bytes KEY = Bytes.utf8("k".repeat(1 << 20));
    private static final Bytes VALUE = Bytes.wrap(new byte[8 << 20]);

    private static final List<String> LARGEST = List.of(
            "consensus.command_bytes_max=16MiB",
            "kv.key_bytes_max=1MiB",
            "kv.value_bytes_max=8MiB",
            "storage.wal.segment_bytes=1MiB",
            "consensus.proposal_timeout=1m");

    private static final List<String> SMALLEST = List.of(
            "consensus.command_bytes_max=1KiB",
            "consensus.pending_bytes_max=1MiB",
            "kv.key_bytes_max=1",
            "kv.value_bytes_max=0",
            "storage.wal.segment_bytes=16KiB",
            "storage.wal.batch_bytes=4KiB",
            "kv.rocksdb.write_buffer_bytes=64KiB",
            "consensus.raft.priority=0",
            "consensus.paxos.priority=0");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"raft,grpc", "paxos,thrift"})
    void theLargestWriteReachesNodesWithTheSmallestLimits(String engine, String protocol) throws IOException {
        String[] parts = {
            "consensus.engine=" + engine, "consensus.storage=wal", "kv.store=rocksdb", "storage.wal.segment_bytes=1MiB"
        };
        try (TestNodes nodes = TestNodes.replicated(directory, 3, parts)) {
            restart(nodes, 1, LARGEST);
            restart(nodes, 2, SMALLEST);
            restart(nodes, 3, SMALLEST);
            TestNodes.await(() -> nodes.leader() == 1);
            long position;
            try (KvClient client = client(nodes, 1, protocol)) {
                client.now().put("default", KEY, VALUE);
                position = client.now().put("default", Bytes.utf8("v"), VALUE);
            }
            restart(nodes, 3, SMALLEST);

            for (int id = 1; id <= 3; id++) {
                nodes.awaitApplied(id, position);
                try (KvClient client = client(nodes, id, protocol)) {
                    assertThat(client.now().get("default", Bytes.utf8("v"), ReadMode.LINEARIZABLE))
                            .contains(VALUE);
                }
            }
        }
    }

    @Test
    void quorumsThatDifferAreAConcernUntilTheyAgree() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(
                        directory,
                        3,
                        "consensus.engine=paxos",
                        "server.admin=local",
                        "consensus.storage=wal",
                        "storage.wal.segment_bytes=1MiB");
                KvClient client = client(nodes, 1, "grpc")) {
            changeTheMembers(nodes);
            restart(nodes, 3, List.of("consensus.paxos.quorum=simple:3,2"));
            TestNodes.await(() -> concerns(client)
                    .anyMatch("consensus.paxos.quorum is 'majority' at node 1, but 'simple:3,2' at node 3"::equals));

            restart(nodes, 3, List.of());

            TestNodes.await(() -> concerns(client).findAny().isEmpty());
        }
    }

    /** Until the first change, a founder does not start with another quorum. */
    private static void changeTheMembers(TestNodes nodes) {
        KvClientConfig config = new KvClientConfig(
                List.of(nodes.address(1), nodes.address(2), nodes.address(3)), Duration.ofMinutes(1), true);
        NodeId follower = new NodeId(nodes.follower());
        try (KvAdmin admin = KvAdmin.create(config)) {
            admin.demote(follower, OptionalLong.empty(), true);
            admin.promote(follower, OptionalLong.empty());
        }
        long position =
                nodes.node(nodes.awaitLeader()).engineStatus().orElseThrow().applied();
        TestNodes.await(() -> nodes.node(3).engineStatus().orElseThrow().applied() >= position);
    }

    private static Stream<String> concerns(KvClient client) {
        StatusReply status = client.status(false).join();
        return status.getConcernsList().stream()
                .filter(concern -> concern.getKind().equals("settings-differ"))
                .map(concern -> concern.getProblem());
    }

    private static void restart(TestNodes nodes, int id, List<String> sets) {
        nodes.stop(id);
        nodes.start(id, sets.toArray(String[]::new));
    }

    private static KvClient client(TestNodes nodes, int id, String protocol) {
        return KvClient.create(
                new KvClientConfig(List.of(nodes.address(id, protocol)), Duration.ofMinutes(1), false).over(protocol));
    }
}
