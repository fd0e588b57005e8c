package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner of a node is notified when it has stopped permanently, and can start it again. */
@Tag("slow")
class StoppedNodeTest {

    private static final String MAIN = "default";

    @TempDir
    Path directory;

    private static KvClient client(String... addresses) {
        return KvClient.create(new KvClientConfig(List.of(addresses), Duration.ofSeconds(30), true));
    }

    private static void put(KvClient client, String key) throws Exception {
        client.put(MAIN, Bytes.utf8(key), Bytes.utf8("value")).get(60, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void leaderWhoseDiskFailsNotifiesItsOwnerAndGoesOnAfterANewStart(String engine) throws Exception {
        try (TestNodes nodes =
                        TestNodes.replicated(directory, 3, "consensus.engine=" + engine, "consensus.storage=breaking");
                KvClient client = client(nodes.address(1), nodes.address(2), nodes.address(3))) {
            put(client, "before");
            int broken = nodes.awaitLeader();
            Node node = nodes.node(broken);
            CompletableFuture<StatusReply> shown = new CompletableFuture<>();
            CompletableFuture<NodeStop> stopped = node.stopped()
                    .thenApply(stop -> {
                        shown.complete(status(node.clientAddress()));
                        node.close();
                        return stop;
                    })
                    .toCompletableFuture();
            BreakingStorageProvider.breakDisk(nodes.config(broken).dataDirectory());
            // The leader cannot tell whether this takes effect.
            client.put(MAIN, Bytes.utf8("open"), Bytes.utf8("value"));

            NodeStop stop = stopped.get(60, TimeUnit.SECONDS);
            assertThat(stop.error()).isEqualTo(new ConsensusError.StorageFailed(BreakingStorageProvider.MESSAGE));
            assertThat(stop.restartHelps()).isTrue();
            assertThat(shown.join().getHealth()).isEqualTo("failed");
            assertThat(shown.join().getRole()).isEqualTo("none");
            assertThat(shown.join().getLeading()).isFalse();

            nodes.start(broken);
            TestNodes.await(() -> nodes.leader() != 0);
            put(client, "after");
            try (KvClient alone = client(nodes.address(broken))) {
                for (String key : List.of("before", "after")) {
                    assertThat(alone.get(MAIN, Bytes.utf8(key), ReadMode.LINEARIZABLE)
                                    .get(60, TimeUnit.SECONDS))
                            .as(key)
                            .isPresent();
                }
            }
        }
    }

    private static StatusReply status(String address) {
        try (KvClient client = client(address)) {
            return client.status(false).join();
        }
    }

    @Test
    void ownerThatClosesANodeIsNotNotified() throws Exception {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            Node node = nodes.node(1);
            nodes.stop(1);
            assertThat(node.stopped().toCompletableFuture()).isNotDone();
        }
    }

    @Test
    void aNewStartHelpsOnlyIfWhatIsStoredIsRight() {
        assertThat(new NodeStop(new ConsensusError.StorageFailed("full")).restartHelps())
                .isTrue();
        assertThat(new NodeStop(new ConsensusError.ApplyFailed(7, "Error")).restartHelps())
                .isTrue();
        assertThat(new NodeStop(new ConsensusError.Corrupt("log", 7, "damaged")).restartHelps())
                .isFalse();
        assertThat(new NodeStop(new ConsensusError.Amnesia(NodeId.of(1), NodeId.of(2), "life", "none")).restartHelps())
                .isFalse();
        NodeStop diverged = new NodeStop(new ConsensusError.Diverged(7, Bytes.EMPTY, Bytes.EMPTY));
        assertThat(diverged.restartHelps()).isFalse();
        assertThat(diverged.message()).contains("Node.rebuild").doesNotContain("--rebuild");
    }
}
