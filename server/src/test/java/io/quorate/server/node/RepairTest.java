package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.replica.KvReplica;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes on real files repair them. */
@Tag("slow")
class RepairTest {

    private static final int KEYS = 5;
    private static final String SEGMENT = "0000000000000001.wal";

    @TempDir
    Path directory;

    private TestedNamespace namespace = new TestedNamespace("default");

    @ParameterizedTest
    @CsvSource({"raft, default", "paxos, default", "raft, shop", "paxos, shop"})
    void logsThatAreAllDamagedInDifferentRecordsRepairEachOther(String engine, String name) throws Exception {
        namespace = new TestedNamespace(name);
        try (TestNodes nodes = filled(3, engine)) {
            for (int id = 1; id <= 3; id++) {
                nodes.node(id).kill();
                flip(file(id, SEGMENT), value(id));
            }
            flip(table(2), Bytes.EMPTY);
            Files.delete(file(3, "/note-0"));

            String http = "localhost:" + TestNodes.freePort();
            CompletableFuture<Node> waiting = starting(nodes.config(1, "http.listen=" + http));
            TestNodes.await(() -> probe(http, "live") == 200);
            assertThat(probe(http, "ready")).isEqualTo(503);
            if (namespace.isDefault()) {
                assertThat(waiting).isNotDone();
            }

            List<CompletableFuture<Node>> starts =
                    List.of(waiting, starting(nodes.config(2)), starting(nodes.config(3)));
            try (Node one = starts.get(0).get(1, TimeUnit.MINUTES);
                    Node two = starts.get(1).get(1, TimeUnit.MINUTES);
                    Node three = starts.get(2).get(1, TimeUnit.MINUTES)) {
                List.of(one, two, three).forEach(this::assertHasAllKeys);
                TestNodes.await(() -> probe(http, "ready") == 200);
                List.of(one, two, three).forEach(Node::kill);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeStopsWhenItsFolderIsGone(boolean isStandalone) throws Exception {
        try (TestNodes nodes = isStandalone ? TestNodes.standalone(directory, "rocksdb") : filled(1, "raft")) {
            Path data = nodes.config(1).dataDirectory();
            Files.move(isStandalone ? data : data.resolve("consensus"), directory.resolve("gone"));

            NodeStop stop = nodes.node(1).stopped().toCompletableFuture().get(1, TimeUnit.MINUTES);

            assertThat(stop.message()).contains("was deleted");
        }
    }

    /** The scrub of the shared log takes no last snapshots. */
    @Test
    void theScrubSavesTheStateOfANodeWhoseLogIsDamaged() throws Exception {
        try (TestNodes nodes = filled(1, "raft")) {
            flip(file(1, SEGMENT), value(2));

            NodeStop stop = nodes.node(1).stopped().toCompletableFuture().get(1, TimeUnit.MINUTES);

            assertThat(stop.message()).contains(SEGMENT);
            KvClientConfig shortTimeout = new KvClientConfig(List.of(nodes.address(1)), Duration.ofMillis(300), false);
            try (KvClient client = KvClient.create(shortTimeout)) {
                assertThatThrownBy(() -> client.put("default", Bytes.utf8("key 0"), Bytes.EMPTY)
                                .join())
                        .hasCauseInstanceOf(KvClientException.class);
            }
            nodes.stop(1);
            assertHasAllKeys(nodes.start(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void theScrubFindsDamageInAStoreThatNobodyReads(String name) throws Exception {
        namespace = new TestedNamespace(name);
        try (TestNodes nodes = filled(1, "raft")) {
            nodes.stop(1);
            assertHasAllKeys(nodes.start(1));
            KvReplica replica = namespace.replica(nodes, 1);
            flip(table(1), Bytes.EMPTY);

            if (namespace.isDefault()) {
                assertThat(TestedNamespace.failureOf(replica).message()).contains(".sst");
            }
            namespace.restart(nodes, 1, replica);
            assertHasAllKeys(nodes.node(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void aLostStoreIsBuiltFromAPeersSnapshotIfItsOwnIsDamaged(String name) throws Exception {
        namespace = new TestedNamespace(name);
        try (TestNodes nodes = filled(3, "paxos")) {
            namespace
                    .replica(nodes, 3)
                    .engine()
                    .snapshot()
                    .toCompletableFuture()
                    .join();
            nodes.stop(3);
            DurableFiles.deleteTree(
                    namespace.folder(nodes.config(3).dataDirectory()).resolve("kv"));
            flip(snapshot(3), value(1));

            assertHasAllKeys(nodes.start(3));
        }
    }

    @Test
    void damageThatTheScrubFindsInTheStoreIsReportedEvenIfTheNextStartFindsNone() throws Exception {
        try (TestNodes nodes = filled(1, "paxos")) {
            nodes.stop(1);
            Node node = nodes.start(1);
            Path table = table(1);
            flip(table, Bytes.EMPTY);

            assertThat(node.stopped()
                            .toCompletableFuture()
                            .get(1, TimeUnit.MINUTES)
                            .message())
                    .contains(".sst");
            nodes.stop(1);
            flip(table, Bytes.EMPTY);

            assertHasAllKeys(nodes.start(1));
            assertRepairedOnce(nodes.node(1), table.getFileName().toString());
            assertThat(directory.resolve("data/node-1/damage-found")).doesNotExist();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void aReplicaWithoutAGoodCopyOfACommandDoesNotStart(String name) throws Exception {
        namespace = new TestedNamespace(name);
        try (TestNodes nodes = filled(1, "raft")) {
            nodes.stop(1);
            flip(file(1, SEGMENT), value(2));
            byte[] damaged = Files.readAllBytes(file(1, SEGMENT));

            assertThat(namespace.refusalAtStart(nodes, 1))
                    .containsPattern(
                            namespace.isDefault()
                                    ? SEGMENT + ".*cannot be repaired.*no peer"
                                    : "damaged.*salvage --namespace shop");
            // The shared log is written again, for the other namespaces.
            if (namespace.isDefault()) {
                assertThat(file(1, SEGMENT)).hasBinaryContent(damaged);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void aDamagedStoreIsKeptIfItIsTheLastCopy(String name) throws Exception {
        namespace = new TestedNamespace(name);
        try (TestNodes nodes = filled(1, "raft")) {
            nodes.stop(1);
            Path table = table(1);
            flip(table, Bytes.EMPTY);
            Files.move(log(1), directory.resolve("unmounted"));

            assertThat(namespace.refusalAtStart(nodes, 1))
                    .contains(namespace.isDefault() ? "the log is empty" : "log is missing");
            assertThat(table).exists();
        }
    }

    @Test
    void aSnapshotThatIsDamagedBeforeOrDuringARebuildComesFromAPeer() throws Exception {
        try (TestNodes nodes = filled(3, "raft")) {
            int leader = nodes.awaitLeader();
            // With one peer, both repairs fetch the same snapshot.
            nodes.stop(nodes.follower());
            int id = nodes.follower();
            try (KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(id))))) {
                admin.snapshotAt(nodes.address(id));
            }
            nodes.stop(id);

            flip(snapshot(id), value(1));
            Node.rebuild(nodes.config(id));
            flip(snapshot(id), value(1));

            assertHasAllKeys(nodes.start(id));
            assertRepairedOnce(nodes.node(id), "the snapshot");
            IntStream.of(id, leader).mapToObj(nodes::node).forEach(Node::kill);
        }
    }

    @Test
    void aRepairDoesNotHideAmnesia() throws Exception {
        try (TestNodes nodes = TestNodes.replicated(
                directory,
                3,
                "consensus.engine=raft",
                "consensus.storage=wal",
                "consensus.raft.heartbeat_interval=40ms",
                "consensus.raft.election_timeout_min=200ms",
                "consensus.raft.election_timeout_max=400ms")) {
            TestNodes.await(() -> IntStream.rangeClosed(1, 3).anyMatch(id -> nodes.inTouch(id) == 2));
            nodes.node(1).kill();
            Files.move(directory.resolve("data/node-1"), directory.resolve("wiped"));
            assertThat(nodes.start(1).stopped().toCompletableFuture().get().error())
                    .isInstanceOf(ConsensusError.Amnesia.class);
            nodes.stop(1);
            nodes.node(2).kill();
            nodes.node(3).kill();

            Files.delete(file(1, SEGMENT));
            Files.delete(file(1, "/note-0"));

            Node repaired = nodes.start(1);
            nodes.start(2);

            assertThat(repaired.stopped().toCompletableFuture().get().error())
                    .isInstanceOf(ConsensusError.Amnesia.class);
        }
    }

    private Path snapshot(int node) throws IOException {
        try (Stream<Path> files = Files.walk(log(node))) {
            return files.filter(file -> file.getFileName().toString().contains("snapshot-"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
        }
    }

    private TestNodes filled(int count, String engine) throws IOException {
        TestNodes nodes = TestNodes.replicated(
                directory,
                count,
                "consensus.engine=" + engine,
                "consensus.storage=wal",
                "kv.store=rocksdb",
                "server.admin=local",
                "storage.wal.scrub_share=1");
        namespace.create(nodes, count, engine);
        try (KvClient client = client(nodes.node(nodes.awaitLeader()))) {
            for (int key = 0; key < KEYS; key++) {
                client.put("default", Bytes.utf8("key " + key), value(key)).join();
            }
        }
        for (int id = 1; id <= count; id++) {
            assertHasAllKeys(nodes.node(id));
        }
        return nodes;
    }

    private static CompletableFuture<Node> starting(NodeConfig config) {
        return CompletableFuture.supplyAsync(() -> Node.start(config), task -> new Thread(task).start());
    }

    /** The HTTP status; 0 without an answer. */
    private static int probe(String address, String name) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + address + "/health/" + name).toURL().openConnection();
            connection.setReadTimeout((int) TestNodes.PATIENCE.toMillis());
            int status = connection.getResponseCode();
            connection.disconnect();
            return status;
        } catch (IOException e) {
            return 0;
        }
    }

    private KvClient client(Node node) {
        return namespace.client(node.clientAddress());
    }

    private static Bytes value(int key) {
        return Bytes.utf8("the value of key " + key);
    }

    private void assertHasAllKeys(Node node) {
        TestNodes.await(() -> node.engineStatus().orElseThrow().leader().isPresent());
        namespace.awaitReplica(node);
        try (KvClient client = client(node)) {
            for (int key = 0; key < KEYS; key++) {
                assertThat(client.get("default", Bytes.utf8("key " + key), ReadMode.LINEARIZABLE)
                                .join())
                        .contains(value(key));
            }
        }
    }

    private void assertRepairedOnce(Node node, String file) {
        try (KvClient client = client(node)) {
            StatusReply status = client.status(false).join();
            assertThat(status.getCountersMap()).containsEntry("repairs", 1L);
            assertThat(status.getExplanation()).containsSubsequence("last repair: ", file);
        }
    }

    private Path log(int node) {
        return namespace.log(directory.resolve("data/node-" + node));
    }

    private Path table(int node) throws IOException {
        return newest(namespace.folder(directory.resolve("data/node-" + node)).resolve("kv"), ".sst");
    }

    private Path file(int node, String suffix) throws IOException {
        return newest(log(node), suffix);
    }

    private static Path newest(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /** Flips the first byte of {@code content} in a file. */
    private static void flip(Path path, Bytes content) throws IOException {
        String bytes = Files.readString(path, StandardCharsets.ISO_8859_1);
        int at = bytes.indexOf(content.toUtf8());
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.seek(at);
            file.write(~bytes.charAt(at));
        }
    }
}
