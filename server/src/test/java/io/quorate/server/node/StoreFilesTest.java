package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.server.replica.KvReplica;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member repairs each file of its store; a standalone node stops for its operator. */
@Tag("slow")
class StoreFilesTest {

    private static final Bytes KEY = Bytes.utf8("key");

    @TempDir
    Path directory;

    private TestedNamespace namespace = new TestedNamespace("default");

    private interface Damage {
        void apply() throws IOException;
    }

    private Path folder() {
        return namespace.folder(directory.resolve("data/node-1"));
    }

    private Path file(String regex) throws IOException {
        try (Stream<Path> files = Files.walk(folder().resolve("kv"))) {
            return files.filter(file -> file.getFileName().toString().matches(regex))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    /** A table that opening the store does not read. Its properties name its family in RocksDB. */
    private static Path tableOfTheDefaultFamily(Path database) throws IOException {
        try (DirectoryStream<Path> tables = Files.newDirectoryStream(database, "*.sst")) {
            for (Path table : tables) {
                if (Files.readString(table, StandardCharsets.ISO_8859_1).contains("family-0")) {
                    return table;
                }
            }
        }
        throw new AssertionError("no table holds the key");
    }

    private static void flipFirstByte(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[0] ^= 1;
        Files.write(file, bytes);
    }

    private static void delete(Path tree) throws IOException {
        MoreFiles.deleteRecursively(tree, RecursiveDeleteOption.ALLOW_INSECURE);
    }

    private KvClient client(Node node) {
        return namespace.client(node.clientAddress());
    }

    private void put(Node node, String value) {
        try (KvClient client = client(node)) {
            client.put("default", KEY, Bytes.utf8(value)).join();
        }
    }

    private void assertHas(Node node, String value) {
        try (KvClient client = client(node)) {
            assertThat(client.get("default", KEY, ReadMode.LINEARIZABLE).join()).contains(Bytes.utf8(value));
        }
    }

    private TestNodes member() throws IOException {
        TestNodes nodes = TestNodes.replicated(
                directory,
                1,
                "consensus.engine=raft",
                "consensus.storage=wal",
                "kv.store=rocksdb",
                "server.admin=local",
                "consensus.raft.heartbeat_interval=40ms",
                "consensus.raft.election_timeout_min=200ms",
                "consensus.raft.election_timeout_max=400ms");
        namespace.create(nodes, 1, "raft");
        return nodes;
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void aMemberRepairsEachKindOfDamage(String name) throws IOException {
        namespace = new TestedNamespace(name);
        List<Damage> damages = List.of(
                () -> Files.delete(file("CURRENT")),
                () -> Files.write(file("MANIFEST-.*"), new byte[0]),
                () -> Files.createDirectory(folder().resolve("kv/db-99")),
                () -> delete(folder().resolve("kv")),
                () -> {
                    delete(folder().resolve("kv"));
                    Files.createFile(folder().resolve("kv"));
                });
        try (TestNodes nodes = member()) {
            for (int i = 0; i < damages.size(); i++) {
                put(nodes.node(1), "value " + i);
                nodes.stop(1);
                damages.get(i).apply();
                assertHas(nodes.start(1), "value " + i);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"default", "shop"})
    void aStoreThatOpensOnlyForReadingServesReadsAndStopsForARestart(String name) throws Exception {
        namespace = new TestedNamespace(name);
        assumeTrue(Files.exists(Path.of("/dev/full")), "a link to it stands in for a full disk");
        try (TestNodes nodes = member()) {
            put(nodes.node(1), "value");
            nodes.stop(1);
            // RocksDB replaces a missing IDENTITY through this temporary file.
            Files.createSymbolicLink(file("IDENTITY").resolveSibling("000000.dbtmp"), Path.of("/dev/full"));
            Files.delete(file("IDENTITY"));
            Path blocker = Files.createDirectory(folder().resolve("kv/space-trial"));

            Node node = nodes.start(1);
            assertHas(node, "value");
            try (KvClient client = client(node)) {
                assertThat(client.status(false).join().getDiskFull()).isTrue();
            }
            KvReplica replica = namespace.replica(nodes, 1);
            Files.delete(blocker);
            assertThat(TestedNamespace.failureOf(replica)).isInstanceOf(ConsensusError.DiskFull.class);
            namespace.restart(nodes, 1, replica);
            put(nodes.node(1), "next");
        }
    }

    @Test
    void aStandaloneNodeStopsAtDamageAndDoesNotStartWithIt() throws Exception {
        try (TestNodes nodes = TestNodes.standalone(directory, "rocksdb")) {
            put(nodes.node(1), "value");
            nodes.stop(1);
            Node node = nodes.start(1);
            Path current = file("CURRENT");
            Files.move(current, directory.resolve("CURRENT"));
            assertThat(node.stopped().toCompletableFuture().get().restartHelps())
                    .isFalse();
            nodes.stop(1);
            assertNeedsOperator(nodes, "put back the last copy");
            Files.move(directory.resolve("CURRENT"), current);

            Path table = tableOfTheDefaultFamily(current.resolveSibling(""));
            flipFirstByte(table);
            assertNeedsOperator(nodes, table.getFileName().toString());
            flipFirstByte(table);

            put(nodes.start(1), "next");
            nodes.stop(1);
            Files.write(file("\\d+\\.log"), new byte[0]);
            assertNeedsOperator(nodes, "has lost writes");

            delete(folder().resolve("kv"));
            assertNeedsOperator(nodes, "the store is missing");
            Files.createFile(Files.createDirectories(folder().resolve("kv")).resolve(".keep"));
            assertNeedsOperator(nodes, "the store is missing");
            Files.delete(folder().resolve("has-store"));
            put(nodes.start(1), "first");
        }
    }

    @Test
    void aDamagedMarkOfADivergenceStillCounts() throws IOException {
        try (TestNodes nodes = member()) {
            nodes.stop(1);
            Files.write(folder().resolve("diverged"), new byte[] {(byte) 0xff});
            assertNeedsOperator(nodes, "quorate cluster restore");
        }
    }

    @Test
    void aDamagedStateOfARebuildNeedsAnotherRebuild() throws IOException {
        try (TestNodes nodes = member()) {
            nodes.stop(1);
            Files.write(folder().resolve("rebuild-1000.state"), new byte[] {1, 2, 3});
            assertNeedsOperator(nodes, "rebuild-1000.state");
        }
    }

    @Test
    void aStoreThatMayNotBeReadIsLeftAlone() throws IOException {
        try (TestNodes nodes = member()) {
            nodes.stop(1);
            Path current = file("CURRENT");
            assumeTrue(current.toFile().setReadable(false) && !Files.isReadable(current), "root reads everything");
            assertNeedsOperator(nodes, "chmod -R");
            assertThat(current).exists();
        }
    }

    private static void assertNeedsOperator(TestNodes nodes, String text) {
        assertThatThrownBy(() -> nodes.start(1)).isInstanceOfSatisfying(ConsensusException.class, e -> {
            assertThat(new NodeStop(e.error()).restartHelps()).isFalse();
            assertThat(new RecoveryAdvice(nodes.config(1), "serve", Optional.empty()).message(e.error()))
                    .contains(text);
        });
    }
}
