package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.namespace.SharedSnapshots;
import io.quorate.server.replica.KvReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica with a wrong state is found, stops, and is rebuilt: that of default on request. */
@Tag("slow")
class DivergenceTest {

    private static final String MAIN = "default";

    @TempDir
    Path directory = Path.of("");

    private TestedNamespace namespace = new TestedNamespace("default");

    private static void put(KvClient client, String key, String value) throws Exception {
        client.put(MAIN, Bytes.utf8(key), Bytes.utf8(value)).get(60, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @CsvSource({
        "default, raft, memory, flipping-memory, false",
        "default, paxos, memory, flipping-memory, true",
        "default, raft, wal, flipping-rocksdb, true",
        "default, paxos, wal, flipping-rocksdb, false",
        "shop, paxos, memory, flipping-memory, true",
        "shop, raft, wal, flipping-rocksdb, true",
        "shop, paxos, wal, flipping-rocksdb, false"
    })
    void replicaWithAFlippedValueIsFoundStopsAndIsRebuiltWhileTheOthersGoOn(
            String name, String engine, String storage, String store, boolean leaderErrs) throws Exception {
        namespace = new TestedNamespace(name);
        try (TestNodes nodes = TestNodes.replicated(
                directory,
                3,
                "consensus.engine=" + engine,
                "consensus.storage=" + storage,
                "kv.store=" + store,
                "kv.digest_interval=20")) {
            namespace.create(nodes, 3, engine);
            try (KvClient client = namespace.client(nodes.address(1), nodes.address(2), nodes.address(3))) {
                put(client, "first", "1");
                int erring = awaitNode(nodes, leaderErrs);
                List<KvReplica> others = List.of(
                        namespace.replica(nodes, erring % 3 + 1), namespace.replica(nodes, (erring + 1) % 3 + 1));
                KvReplica diverged = diverge(nodes, erring, client, "precious");
                for (int i = 0; i < 30; i++) {
                    put(client, "later" + i, "v");
                }
                assertThat(others)
                        .allMatch(other -> other.divergence().divergence().isEmpty());

                if (namespace.isDefault()) {
                    rebuildOnRequest(nodes, erring);
                }
                TestNodes.await(() -> !namespace.replica(nodes, erring).equals(diverged));
                assertThatItIsLikeTheOthers(nodes, erring, client);
                if (namespace.isDefault()) {
                    nodes.stop(erring);
                    nodes.start(erring);
                    assertThatItIsLikeTheOthers(nodes, erring, client);
                    assertThatTheOldStateIsSetAside(nodes, erring, store);
                } else {
                    assertThatOnlyTheFirstRebuildIsAutomatic(nodes, erring, client, store);
                }
            }
        }
    }

    private int awaitNode(TestNodes nodes, boolean leads) {
        int[] node = {0};
        TestNodes.await(() -> {
            node[0] = node[0] % 3 + 1;
            return namespace.replica(nodes, node[0]).engine().status().leading() == leads;
        });
        return node[0];
    }

    /** Flips a value in a replica, and writes until that is found. */
    private KvReplica diverge(TestNodes nodes, int erring, KvClient client, String value) throws Exception {
        KvReplica replica = namespace.replica(nodes, erring);
        FlippingKvStoreProvider.ERRING.add(
                namespace.folder(nodes.config(erring).dataDirectory()).toString());
        put(client, FlippingKvStoreProvider.KEY, value);
        TestNodes.await(FlippingKvStoreProvider.ERRING::isEmpty);
        for (int i = 0; replica.divergence().divergence().isEmpty(); i++) {
            put(client, "k" + i % 50, "v" + i);
        }
        return replica;
    }

    private static void rebuildOnRequest(TestNodes nodes, int erring) throws Exception {
        assertThatItServesNobody(nodes, erring);
        nodes.stop(erring);
        assertThatThrownBy(() -> nodes.start(erring))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        refusal -> assertThat(refusal.error()).isInstanceOf(ConsensusError.Diverged.class));
        Node.rebuild(nodes.config(erring));
        nodes.start(erring);
    }

    private void assertThatOnlyTheFirstRebuildIsAutomatic(TestNodes nodes, int erring, KvClient client, String store)
            throws Exception {
        Path evidence = namespace.folder(nodes.config(erring).dataDirectory()).resolveSibling("1-diverged");
        assertThat(Files.exists(evidence.resolve("kv"))).isEqualTo(store.equals("flipping-rocksdb"));
        namespace
                .replica(nodes, erring)
                .engine()
                .snapshot()
                .toCompletableFuture()
                .join();
        diverge(nodes, erring, client, "another");
        TestNodes.await(() -> TestedNamespace.problem(nodes, erring).contains("it has diverged before"));
        if (store.equals("flipping-rocksdb")) {
            assertThatItsSnapshotIsWithheldAfterARestart(nodes, erring);
        }
        DurableFiles.deleteTree(evidence);
        assertThatItIsLikeTheOthers(nodes, erring, client);
    }

    private void assertThatItsSnapshotIsWithheldAfterARestart(TestNodes nodes, int erring) {
        nodes.stop(erring);
        assertThat(namespace.refusalAtStart(nodes, erring)).contains("diverged");

        assertThat(SharedSnapshots.of(
                        nodes, erring, namespace.log(nodes.config(erring).dataDirectory())))
                .isNotEmpty()
                .allMatch(store -> store.transferable().isEmpty());
    }

    private static void assertThatItServesNobody(TestNodes nodes, int erring) {
        ConsensusError.Diverged why = nodes.node(erring).diverged().orElseThrow();
        assertThat(why.position()).isPositive();
        assertThat(why.position() % 20).isZero();
        assertThat(why.own()).isNotEqualTo(why.majority());
        KvClientConfig alone = new KvClientConfig(List.of(nodes.address(erring)), TestNodes.PATIENCE, false);
        try (KvClient client = KvClient.create(alone)) {
            ReadMode any = new ReadMode.Stale(Duration.ofDays(1));
            assertThatThrownBy(() -> client.get(MAIN, Bytes.utf8("victim"), any).join())
                    .isInstanceOf(CompletionException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            KvClientException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo("DIVERGED"));
            StatusReply status = client.status(false).join();
            assertThat(status.getHealth()).isEqualTo("diverged");
            assertThat(status.getExplanation())
                    .contains("position " + why.position(), why.own().toHex())
                    .contains(why.majority().toHex());
        }
    }

    /** The rebuilt replica reaches the same digest as another one, at the same position. */
    private void assertThatItIsLikeTheOthers(TestNodes nodes, int rebuilt, KvClient client) throws Exception {
        namespace.awaitReplica(nodes.node(rebuilt));
        for (int i = 0; i < 50; i++) {
            put(client, "again" + i, "v");
        }
        TestNodes.await(() -> {
            StatusReply one = status(nodes, rebuilt);
            StatusReply other = status(nodes, rebuilt % 3 + 1);
            return one.getNode() == rebuilt
                    && one.getDigestPosition() == other.getDigestPosition()
                    && one.getDigest().equals(other.getDigest());
        });
        assertThat(namespace.replica(nodes, rebuilt).divergence().divergence()).isEmpty();
    }

    private StatusReply status(TestNodes nodes, int id) {
        KvClientConfig alone = new KvClientConfig(List.of(nodes.address(id)), TestNodes.PATIENCE, false);
        try (KvClient client = KvClient.create(alone.inNamespace(namespace.name()))) {
            return client.status(true).join();
        }
    }

    private static void assertThatTheOldStateIsSetAside(TestNodes nodes, int id, String store) throws Exception {
        Path folder = nodes.config(id).dataDirectory();
        assertThat(Files.exists(folder.resolve("kv-set-aside-1"))).isEqualTo(store.equals("flipping-rocksdb"));
        TestNodes.await(() -> new Rebuild(folder).position().isEmpty());
        assertThat(folder.resolve("diverged")).doesNotExist();
    }

    @Test
    void nodeThatReachesNoOtherMemberIsNotRebuilt() throws Exception {
        TestNodes nodes = TestNodes.replicated(directory, 3);
        nodes.close();

        assertThatThrownBy(() -> Node.rebuild(nodes.config(1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no other member gives its state")
                .hasMessageContaining("node 2 at")
                .hasMessageContaining("node 3 at");
    }

    /** The diverged node is asked first, and the third one gives its state without a quorum. */
    @Test
    void noStateIsTakenFromADivergedPeer() throws Exception {
        try (TestNodes nodes = TestNodes.replicated(
                        directory,
                        3,
                        "consensus.engine=raft",
                        "consensus.storage=wal",
                        "kv.store=flipping-rocksdb",
                        "kv.digest_interval=20");
                KvClient client = namespace.client(nodes.address(1), nodes.address(2), nodes.address(3))) {
            KvReplica first = namespace.replica(nodes, 1);
            FlippingKvStoreProvider.ERRING.add(nodes.config(1).dataDirectory().toString());
            put(client, FlippingKvStoreProvider.KEY, "precious");
            TestNodes.await(FlippingKvStoreProvider.ERRING::isEmpty);
            nodes.stop(3);
            put(client, "newer", "than the log of node 3");
            long wrong = first.engine().snapshot().toCompletableFuture().join();
            nodes.start(3);
            for (int i = 0; first.divergence().divergence().isEmpty(); i++) {
                put(client, "k" + i % 50, "v" + i);
            }
            nodes.stop(3);
            nodes.stop(2);

            assertThatThrownBy(() -> Node.rebuild(nodes.config(3)))
                    .hasMessageContaining("node 1: ")
                    .hasMessageContaining("its own state has diverged");
            TestNodes.await(() -> nodes.node(1).stopped().toCompletableFuture().isDone());
            assertThat(offerOf(first)).isEmpty();

            nodes.start(2);
            assertThat(Node.rebuild(nodes.config(3))).isGreaterThan(wrong);
            nodes.start(3);
            assertThat(nodes.config(3).dataDirectory().resolve("rebuild-download"))
                    .doesNotExist();
            nodes.stop(1);
            Node.rebuild(nodes.config(1));
            nodes.start(1);
            assertThatItIsLikeTheOthers(nodes, 3, client);
            assertThatItIsLikeTheOthers(nodes, 1, client);
        }
    }

    /** The snapshot that a replica has for a peer that catches up, or repairs its files. */
    private static Optional<SnapshotInfo> offerOf(KvReplica replica) {
        SnapshotStore store = replica.consensus().snapshots().orElseThrow();
        assertThat(store.current()).isPresent();
        return store.transferable();
    }

    private TestNodes onDisk() throws IOException {
        return TestNodes.ledByFirst(directory, 3, "consensus.engine=raft", "consensus.storage=wal", "kv.store=rocksdb");
    }

    @Test
    void aRebuiltNodeGivesNoSnapshotUntilItHasTakenItsOwn() throws Exception {
        try (TestNodes nodes = onDisk();
                KvClient client = namespace.client(nodes.address(1))) {
            nodes.awaitApplied(3, client.now().put(MAIN, Bytes.utf8("old"), Bytes.EMPTY));
            namespace
                    .replica(nodes, 3)
                    .engine()
                    .snapshot()
                    .toCompletableFuture()
                    .join();
            nodes.stop(3);
            put(client, "newer", "than the log of node 3");
            Node.rebuild(nodes.config(3));
            nodes.stop(1);
            nodes.stop(2);

            nodes.start(3);
            KvReplica rebuilt = namespace.replica(nodes, 3);
            assertThat(offerOf(rebuilt)).isEmpty();
            assertThatThrownBy(() -> Node.rebuild(nodes.config(2)))
                    .hasMessageContaining("it was rebuilt, and has taken no snapshot since");

            nodes.start(1);
            TestNodes.await(() -> offerOf(rebuilt).isPresent());
        }
    }

    @Test
    void aStateBehindTheOwnSnapshotIsRefused() throws Exception {
        try (TestNodes nodes = onDisk();
                KvClient client = namespace.client(nodes.address(1))) {
            nodes.awaitApplied(2, client.now().put(MAIN, Bytes.utf8("old"), Bytes.EMPTY));
            nodes.stop(2);
            nodes.awaitApplied(3, client.now().put(MAIN, Bytes.utf8("new"), Bytes.EMPTY));
            namespace
                    .replica(nodes, 3)
                    .engine()
                    .snapshot()
                    .toCompletableFuture()
                    .join();
            nodes.stop(3);
            nodes.stop(1);
            nodes.start(2);

            assertThatThrownBy(() -> Node.rebuild(nodes.config(3)))
                    .hasMessageContaining("node 2: its state at position")
                    .hasMessageContaining("is behind position");
        }
    }

    @Test
    void aRebuildThatCannotSetTheStoreAsideLeavesNoStateAndKeepsItsDownload() throws Exception {
        try (TestNodes nodes = onDisk();
                KvClient client = namespace.client(nodes.address(1))) {
            put(client, "key", "value");
            nodes.stop(3);
            NodeConfig config = nodes.config(3);
            Path folder = config.dataDirectory();
            Path obstacle = Files.createSymbolicLink(folder.resolve("kv-set-aside-1"), folder.resolve("absent"));

            assertThatThrownBy(() -> Node.rebuild(config)).hasMessageContaining("could not be rebuilt");
            assertThat(new Rebuild(folder).position()).isEmpty();
            assertThat(folder.resolve("rebuild.part")).doesNotExist();
            assertThat(folder.resolve("kv")).isDirectory();

            String[] downloaded =
                    folder.resolve("rebuild-download").toFile().list((any, name) -> name.startsWith("snapshot-"));
            assertThat(downloaded).hasSize(1);
            assertThatThrownBy(() -> Node.rebuild(config)).hasMessageContaining("could not be rebuilt");
            assertThat(folder.resolve("rebuild-download").resolve(downloaded[0]))
                    .as("the first download")
                    .exists();

            Files.delete(obstacle);
            Node.rebuild(config);
            nodes.start(3);
            assertThatItIsLikeTheOthers(nodes, 3, client);
        }
    }

    @Test
    void aRemovedNodeGetsNoState() throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "consensus.engine=raft", "server.admin=local");
                KvAdmin admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))))) {
            nodes.stop(3);
            admin.remove(NodeId.of(3), OptionalLong.empty(), true);
            TestNodes.await(() -> nodes.ids().stream()
                    .noneMatch(id -> nodes.node(id)
                            .engineStatus()
                            .orElseThrow()
                            .membership()
                            .contains(NodeId.of(3))));

            assertThatThrownBy(() -> Node.rebuild(nodes.config(3))).hasMessageContaining("node 3 is not a member");
        }
    }

    /** A state does not replace the votes in a log. */
    @Test
    void nodeWhoseLogIsDamagedIsRefusedBeforeAnythingIsFetched() throws Exception {
        try (TestNodes nodes = TestNodes.replicated(
                directory,
                3,
                "consensus.engine=raft",
                "consensus.storage=wal",
                "storage.wal.repair=false",
                "kv.store=rocksdb")) {
            int damaged = nodes.follower();
            nodes.stop(damaged);
            Path folder = nodes.config(damaged).dataDirectory();
            Path note = folder.resolve("consensus").resolve("note-0");
            byte[] bytes = Files.readAllBytes(note);
            bytes[30] ^= 1;
            Files.write(note, bytes);
            assertThatThrownBy(() -> Node.rebuild(nodes.config(damaged)))
                    .isInstanceOfSatisfying(
                            ConsensusException.class,
                            refusal -> assertThat(refusal.error()).isInstanceOf(ConsensusError.Corrupt.class));
            assertThat(new Rebuild(folder).position()).isEmpty();
            assertThat(folder.resolve("kv")).exists();
            assertThat(folder.resolve("kv-set-aside-1")).doesNotExist();
        }
    }
}
