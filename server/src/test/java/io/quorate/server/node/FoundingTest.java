package io.quorate.server.node;

import static io.quorate.server.node.TestNodes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.ConcernStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.history.FoundingFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is founded once, and its nodes take nothing from those of another history. */
@Tag("slow")
class FoundingTest {
    private static final Bytes KEY = Bytes.utf8("k");

    @TempDir
    private Path directory;

    private TestNodes cluster(int count, String... sets) throws IOException {
        return TestNodes.configured(
                directory,
                count,
                Stream.concat(Stream.of("consensus.engine=raft", "consensus.storage=wal"), Stream.of(sets))
                        .toArray(String[]::new));
    }

    private Path marker() {
        return directory.resolve("replicated.toml.founded");
    }

    private static KvClient at(TestNodes nodes, int node, KvSecurity security) {
        return KvClient.create(
                new KvClientConfig(List.of(nodes.address(node)), Duration.ofSeconds(30), false).as(security));
    }

    private static StatusReply status(TestNodes nodes, int node) {
        try (KvClient client = at(nodes, node, KvSecurity.NONE)) {
            return client.status(false).join();
        }
    }

    private static ConcernStatus awaitConcern(TestNodes nodes, int node, String kind) {
        await(() -> concern(nodes, node, kind).isPresent());
        return concern(nodes, node, kind).orElseThrow();
    }

    private static Optional<ConcernStatus> concern(TestNodes nodes, int node, String kind) {
        return status(nodes, node).getConcernsList().stream()
                .filter(concern -> concern.getKind().equals(kind))
                .findFirst();
    }

    private static void wipe(TestNodes nodes, int node) throws IOException {
        nodes.stop(node);
        MoreFiles.deleteRecursively(nodes.config(node).dataDirectory());
    }

    @Test
    void aClusterThatHasLostAllDataBeginsAgainOnlyOnOneRequest() throws IOException {
        try (TestNodes nodes = cluster(3)) {
            List.of(1, 2, 3).forEach(nodes::start);
            await(() -> nodes.leader() > 0 && Files.exists(marker()));
            String first = status(nodes, 1).getHistory();
            wipe(nodes, 1);
            wipe(nodes, 2);
            wipe(nodes, 3);
            List.of(1, 2, 3).forEach(nodes::start);
            ConcernStatus waiting = awaitConcern(nodes, 1, "founding");
            assertThat(waiting.getProblem()).contains(marker().toString());
            assertThat(waiting.getRemedy()).contains("quorate cluster found --node 1");

            Path request = new FoundingFiles(nodes.config(1)).request();
            await(() -> nodes.leader() > 0 && Files.notExists(request));
            assertThat(status(nodes, 2).getHistory()).isNotEmpty().isNotEqualTo(first);
        }
    }

    @Test
    void aSoleVoterThatHasLostItsDataWaitsForARequest() throws IOException {
        try (TestNodes nodes = cluster(1)) {
            nodes.start(1);
            await(() -> Files.exists(marker()));
            wipe(nodes, 1);
            nodes.start(1);
            assertThat(awaitConcern(nodes, 1, "founding").getRemedy()).contains("quorate cluster found");
            assertThat(nodes.leader()).isZero();

            new FoundingFiles(nodes.config(1)).request();
            await(() -> nodes.leader() == 1);
        }
    }

    @Test
    void aNodeThatCannotWriteTheMarkerWaitsForARequest() throws IOException {
        Path unwritable = directory.resolve("missing").resolve("founded");
        try (TestNodes nodes = cluster(1, "cluster.founded_file=" + unwritable)) {
            nodes.start(1);
            assertThat(awaitConcern(nodes, 1, "founding").getProblem()).contains("cannot write " + unwritable);
            assertThat(nodes.leader()).isZero();

            new FoundingFiles(nodes.config(1)).request();
            await(() -> nodes.leader() == 1);
        }
    }

    @Test
    void twoEmptyNodesWaitForTheThirdByDefault() throws IOException {
        try (TestNodes nodes = cluster(3)) {
            nodes.start(1);
            nodes.start(2);

            await(() -> concern(nodes, 1, "founding")
                    .filter(each -> each.getProblem().contains("waits for the nodes [3]"))
                    .isPresent());
            assertThat(nodes.leader()).isZero();
        }
    }

    @Test
    void aNodeOfAnotherHistoryIsNamedAndGetsNoCallThrough() throws IOException {
        try (TestNodes nodes = cluster(3, "cluster.founding=majority", "cluster.founded_file=")) {
            nodes.start(1);
            nodes.start(2);
            await(() -> nodes.leader() > 0);
            Optional<String> first = Optional.of(status(nodes, 1).getHistory());
            nodes.stop(1);
            wipe(nodes, 2);
            nodes.start(2);
            nodes.start(3);
            int leader = nodes.awaitLeader();

            assertThatThrownBy(() -> Node.rebuild(nodes.config(1)))
                    .hasMessageContaining("does not belong to the history " + first.get());
            try (KvClient asFirst = at(nodes, leader, KvSecurity.NONE.withHistory(first));
                    KvClient client = at(nodes, nodes.follower(), KvSecurity.NONE)) {
                client.now().put("default", KEY, Bytes.utf8("forwarded"));
                assertThatThrownBy(() -> asFirst.now().put("default", KEY, KEY))
                        .hasMessageContaining("another history");
                assertThat(client.now().get("default", KEY, ReadMode.LINEARIZABLE))
                        .contains(Bytes.utf8("forwarded"));
            }
            nodes.start(1);
            assertThat(awaitConcern(nodes, 3, "other-history").getProblem()).contains("node 1 at", first.orElseThrow());
        }
    }
}
