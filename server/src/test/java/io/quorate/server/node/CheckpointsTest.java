package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvEntry;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvScan;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes whose snapshots are checkpoints of RocksDB, and whose state is upgraded. */
@Tag("slow")
class CheckpointsTest {

    /** More than the positions after which the state is upgraded. */
    private static final int KEYS = 1_100;

    @TempDir
    Path directory;

    private TestNodes start(int count, String engine, String... sets) throws IOException {
        List<String> all = new ArrayList<>(List.of(
                "consensus.engine=" + engine,
                "consensus.storage=wal",
                "kv.store=rocksdb",
                "kv.rocksdb.checkpoint_bytes_min=0B",
                "kv.digest_interval=500",
                "consensus.raft.kept_entries=0",
                "consensus.paxos.kept_slots=0",
                "server.admin=local",
                "storage.wal.scrub_share=1"));
        all.addAll(List.of(sets));
        return TestNodes.ledByFirst(directory, count, all.toArray(String[]::new));
    }

    private static KvClientConfig at(TestNodes nodes, int id) {
        return TestNodes.patient(List.of(nodes.address(id)));
    }

    private static Bytes key(int number) {
        return Bytes.utf8("key " + number);
    }

    private static void write(TestNodes nodes, String value) {
        try (KvClient client = KvClient.create(at(nodes, nodes.awaitLeader()))) {
            IntStream.range(0, KEYS)
                    .mapToObj(key -> client.put("default", key(key), Bytes.utf8(value)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** Whether a put weighs as much as its own value. */
    private static boolean isUpgraded(TestNodes nodes) {
        try (KvClient client = KvClient.create(at(nodes, nodes.awaitLeader()))) {
            long before = client.statistics().join().historyBytes();
            client.put("default", Bytes.utf8("probe " + before), Bytes.wrap(new byte[10_000]))
                    .join();
            return client.statistics().join().historyBytes() - before > 10_000;
        }
    }

    private void snapshot(TestNodes nodes, int id) throws IOException {
        try (KvAdmin admin = KvAdmin.create(at(nodes, id))) {
            admin.snapshotAt(nodes.address(id));
        }
        assertThat(files(id, "consensus", "-file-")).isNotEmpty();
    }

    private List<Path> files(int node, String folder, String part) throws IOException {
        try (Stream<Path> files =
                Files.walk(directory.resolve("data/node-" + node).resolve(folder))) {
            return files.filter(file -> file.toFile().getName().contains(part))
                    .sorted()
                    .toList();
        }
    }

    private static void damage(Path file) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            int first = open.read();
            open.seek(0);
            open.write(~first);
        }
    }

    private static void assertHas(TestNodes nodes, int id, String value) {
        KvClientConfig alone = new KvClientConfig(List.of(nodes.address(id)), TestNodes.PATIENCE, false);
        long decided =
                nodes.node(nodes.awaitLeader()).engineStatus().orElseThrow().decided();
        TestNodes.await(() -> nodes.node(id).engineStatus().orElseThrow().applied() >= Math.max(decided, KEYS));
        RangeQuery all =
                new RangeQuery("default", Bytes.utf8("key"), Optional.of(Bytes.utf8("l")), 2 * KEYS, false, false);
        try (KvClient client = KvClient.create(alone);
                KvScan scan = client.scan(all, ReadMode.LINEARIZABLE)) {
            List<KvEntry> entries = new ArrayList<>();
            scan.forEach(entries::add);
            assertThat(entries).hasSize(KEYS).map(KvEntry::value).containsOnly(Bytes.utf8(value));
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, rocksdb", "paxos, memory"})
    void aLaggingNodeWithAnyStoreCatchesUpFromAnExport(String engine, String store) throws IOException {
        try (TestNodes nodes = start(3, engine)) {
            write(nodes, "first");
            TestNodes.await(() -> isUpgraded(nodes));
            int lagging = nodes.follower();
            nodes.stop(lagging);
            write(nodes, "second");
            snapshot(nodes, nodes.awaitLeader());
            snapshot(nodes, nodes.follower());

            nodes.start(lagging, "kv.store=" + store);

            assertHas(nodes, lagging, "second");
            assertThat(files(lagging, "consensus", "snapshot-")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"raft, 1GiB, true", "paxos, 0B, false"})
    void aLaggingNodeCatchesUpAlthoughNoScrubFindsTheDamageOfTheSnapshots(
            String engine, String checkpointBytesMin, boolean repairs) throws IOException {
        try (TestNodes nodes = start(
                3,
                engine,
                "kv.rocksdb.checkpoint_bytes_min=" + checkpointBytesMin,
                "storage.wal.repair=" + repairs,
                "storage.wal.scrub_share=0")) {
            write(nodes, "first");
            TestNodes.await(() -> isUpgraded(nodes));
            int lagging = nodes.follower();
            nodes.stop(lagging);
            write(nodes, "second");
            for (int id : List.of(nodes.awaitLeader(), nodes.follower())) {
                assertHas(nodes, id, "second");
                try (KvAdmin admin = KvAdmin.create(at(nodes, id))) {
                    admin.snapshotAt(nodes.address(id));
                }
                for (Path file : files(id, "consensus", "snapshot-")) {
                    byte[] bytes = Files.readAllBytes(file);
                    bytes[bytes.length - 1] ^= 1;
                    Files.write(file, bytes);
                }
            }

            nodes.start(lagging);

            assertHas(nodes, lagging, "second");
        }
    }

    @Test
    void aSingleMemberRepairsItsStoreAndItsSnapshotFromEachOther() throws IOException {
        try (TestNodes nodes = start(1, "raft")) {
            write(nodes, "first");
            TestNodes.await(() -> isUpgraded(nodes));
            write(nodes, "second");
            snapshot(nodes, 1);
            Path copy = files(1, "consensus", "-file-").get(0);

            damage(copy);
            TestNodes.await(() -> !Files.exists(copy));
            nodes.stop(1);
            for (Path table : files(1, "kv", ".sst")) {
                damage(table);
            }
            nodes.start(1);

            assertHas(nodes, 1, "second");
        }
    }

    @Test
    void aNodeThatLostItsStoreAndItsSnapshotIsRepairedFromAnExport() throws IOException {
        try (TestNodes nodes = start(3, "raft")) {
            write(nodes, "first");
            for (int id = 1; id <= 3; id++) {
                assertHas(nodes, id, "first");
                snapshot(nodes, id);
            }
            int damaged = nodes.follower();
            nodes.stop(damaged);
            damage(files(damaged, "consensus", "-file-").get(0));
            for (Path table : files(damaged, "kv", ".sst")) {
                damage(table);
            }

            nodes.start(damaged);

            assertHas(nodes, damaged, "first");
        }
    }

    @Test
    void theUpgradeWaitsUntilAllMembersAgree() throws IOException {
        try (TestNodes nodes = start(3, "raft", "kv.allow_downgrade=true")) {
            write(nodes, "first");
            write(nodes, "second");
            assertThat(isUpgraded(nodes)).isFalse();
            for (int id = 1; id <= 2; id++) {
                nodes.stop(id);
                nodes.start(id, "kv.allow_downgrade=false");
            }
            write(nodes, "third");
            assertThat(isUpgraded(nodes)).as("node 3 objects").isFalse();

            nodes.stop(3);
            nodes.start(3, "kv.allow_downgrade=false");
            assertHas(nodes, 3, "third");
            TestNodes.await(() -> isUpgraded(nodes));
        }
    }

    @Test
    void theUpgradeWaitsForAMemberThatAgreedAndWentDown() throws Exception {
        try (TestNodes nodes = ProgramsTest.withProgram(directory, () -> start(3, "raft"))) {
            try (KvClient client = KvClient.create(at(nodes, nodes.awaitLeader()))) {
                // Succeeds only once the leader has heard all members.
                client.call(ProgramCall.of("count")).join();
            }
            nodes.stop(nodes.follower());
            for (int round = 0; round < 5; round++) {
                write(nodes, "round " + round);
            }

            assertThat(isUpgraded(nodes)).isFalse();
        }
    }
}
