package io.quorate.cli.cluster;

import static io.quorate.cli.cluster.FolderCluster.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.store.FolderStore;
import io.quorate.cli.Cli;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import io.quorate.server.node.TestNodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server's scheduled backups in a folder, and the commands that read them. */
@Tag("slow")
class ScheduledBackupsTest {
    @TempDir
    Path directory;

    private String store = "";
    private String key = "";
    private List<String> sets = List.of();

    @BeforeEach
    void createKey() {
        store = directory.resolve("backups").toString();
        key = directory.resolve("backup.key").toString();
        String recipient =
                succeeded(Cli.run("cluster", "backup", "keygen", key)).out().strip();
        sets = List.of(
                "backup.folder=" + store,
                "backup.recipients=" + recipient,
                "backup.log_interval=20ms",
                "backup.interval=1s",
                "kv.store=rocksdb",
                "kv.rocksdb.checkpoint_bytes_min=0");
    }

    private static Cli kv(String endpoints, String... words) {
        return succeeded(run(Stream.of("kv", "--endpoints", endpoints, "--timeout", "60"), words));
    }

    private static long put(String endpoints, String name) {
        return ((Number) kv(endpoints, "put", name, "value", "--json").json().get("version")).longValue();
    }

    private static Cli run(Stream<String> first, String... rest) {
        return Cli.run(Stream.concat(first, Stream.of(rest)).toArray(String[]::new));
    }

    private Cli backup(String command, String... options) {
        return run(Stream.of("cluster", "backup", command, store, "--identity", key), options);
    }

    private List<SnapshotIndex> snapshots() {
        try {
            FolderStore folder = new FolderStore(Path.of(store));
            List<SnapshotIndex> all = new ArrayList<>();
            for (ArchiveId id : ArchiveId.allIn(folder)) {
                all.addAll(SnapshotSurvey.of(new Archive(folder, id)).complete());
            }
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitSnapshot(String cluster, long position) {
        TestNodes.await(() -> snapshots().stream()
                .anyMatch(index -> index.origin().cluster().name().equals(cluster)
                        && index.name().position() >= position));
    }

    private Path standalone(String name) throws IOException {
        return Files.writeString(directory.resolve(name + ".toml"), """
                deployment.mode = "standalone"
                cluster.name = "%s"
                server.data_dir = "%s"
                server.listen = "localhost:0"
                http.listen = "off"
                """.formatted(name, name));
    }

    private static Node start(Path config, List<String> overrides) {
        Config read = new ConfigReader().read(config, Map.of(), overrides);
        assertThat(read.mistakes()).isEmpty();
        return Node.start(NodeConfigs.of(read, NodeId.of(1)));
    }

    private Cli restore(Path config, Object at, String... options) {
        return run(
                Stream.of(
                        "cluster",
                        "restore",
                        store,
                        "--at",
                        at.toString(),
                        "--identity",
                        key,
                        "--config",
                        config.toString(),
                        "--node",
                        "1"),
                options);
    }

    /** The keys of a new node with the state at a point. */
    private String keysAt(Object at, String... options) throws IOException {
        Path config = standalone("new-" + UUID.randomUUID());
        succeeded(restore(config, at, options));
        try (Node node = start(config, List.of())) {
            return kv(node.clientAddress(), "export").out();
        }
    }

    @Test
    void aClusterGoesBackAcrossChangesOfLeaderAndEngine() throws IOException {
        long second;
        Instant beforeMistake;
        String[] overrides = Stream.concat(
                        sets.stream(),
                        Stream.of("consensus.storage=wal", "storage.wal.segment_bytes=1MiB", "kv.digest_interval=4"))
                .toArray(String[]::new);
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft", overrides)) {
            awaitSnapshot("quorate", put(cluster.endpoints(), "first"));
            succeeded(cluster.cluster("switch-engine", "paxos"));
            second = put(cluster.endpoints(), "second");
            cluster.stop(cluster.awaitLeader());
            cluster.awaitLeader();
            put(cluster.endpoints(), "third");
            beforeMistake = Instant.now();
            kv(cluster.endpoints(), "create-cf", "orders");
            kv(cluster.endpoints(), "drop-cf", "orders");
            awaitSnapshot("quorate", put(cluster.endpoints(), "after"));
        }

        assertThat(snapshots()).extracting(SnapshotIndex::format).contains("rocksdb");
        assertThat(keysAt(second)).contains("first", "second").doesNotContain("third");
        assertThat(keysAt(beforeMistake)).contains("third").doesNotContain("after");
        assertThat(succeeded(backup("list")).out())
                .contains("drop column family 'orders'")
                .containsOnlyOnce("restorable from");
        assertThat(succeeded(Cli.run("cluster", "backup", "list", store)).out()).contains("--identity lists them");
        assertThat(succeeded(backup("verify", "--json", "--max-age=1h")).json())
                .containsEntry("intact", true)
                .containsKey("digest");

        String otherKey = directory.resolve("other.key").toString();
        succeeded(Cli.run("cluster", "backup", "keygen", otherKey));
        Cli locked = Cli.run("cluster", "backup", "list", store, "--identity", otherKey);
        assertThat(locked.exit()).isEqualTo(1);
        assertThat(locked.out()).contains("cannot be read");

        SnapshotIndex oldest = snapshots().get(0);
        Path part;
        try (Stream<Path> files = Files.walk(Path.of(store))) {
            part = files.filter(file -> file.endsWith(oldest.parts().get(0).path()))
                    .findFirst()
                    .orElseThrow();
        }
        Files.write(part, new byte[(int) Files.size(part)]);
        Cli damaged = backup("verify");
        assertThat(damaged.exit()).isEqualTo(1);
        assertThat(damaged.out()).contains(part.getFileName() + " was changed");
    }

    @Test
    void aRestoredStandaloneNodeBacksUpBesideItsOriginalAndIsFoundByVersions() throws IOException {
        try (Node node = start(standalone("old"), sets)) {
            awaitSnapshot("old", put(node.clientAddress(), "first"));
            put(node.clientAddress(), "just before the stop");
        }
        Path config = standalone("young");
        assertThat(restore(config, "2999-01-01T00:00:00Z").err()).contains("is in the future");
        assertThat(restore(config, 1_000).err()).contains("the backups end after position");
        assertThat(directory.resolve("young")).doesNotExist();
        succeeded(restore(config, "latest"));

        long version;
        try (Node node = start(config, sets)) {
            awaitSnapshot("young", 1);
            version = put(node.clientAddress(), "second");
            put(node.clientAddress(), "third");
        }

        Cli ambiguous = restore(standalone("third"), "latest");
        assertThat(ambiguous.exit()).isEqualTo(2);
        assertThat(ambiguous.err()).contains("choose by --of", "old/", "young/");
        assertThat(keysAt(version, "--of", "young"))
                .contains("just before the stop", "second")
                .doesNotContain("third");
    }

    @Test
    void aFetchedStateGoesThroughPipes() throws IOException {
        try (Node node = start(standalone("old"), sets)) {
            awaitSnapshot("old", put(node.clientAddress(), "piped"));
        }
        PrintStream out = System.out;
        InputStream in = System.in;
        ByteArrayOutputStream piped = new ByteArrayOutputStream();
        Path config = standalone("young");
        try {
            System.setOut(new PrintStream(piped));
            assertThat(succeeded(backup("fetch", "-", "--at", "latest")).out()).isEmpty();
            System.setOut(out);
            System.setIn(new ByteArrayInputStream(piped.toByteArray(), 0, piped.size() - 1));
            assertThat(Cli.run("cluster", "backup", "verify", "-").exit()).isEqualTo(1);
            System.setIn(new ByteArrayInputStream(piped.toByteArray()));
            succeeded(Cli.run("cluster", "restore", "-", "--config", config.toString(), "--node", "1"));
        } finally {
            System.setOut(out);
            System.setIn(in);
        }

        try (Node node = start(config, List.of())) {
            assertThat(kv(node.clientAddress(), "export").out()).contains("piped");
        }
    }

    @Test
    void aConfigWithoutAKeyIsRefusedAndAKeyIsNeverOverwritten() throws IOException {
        Config config = new ConfigReader().read(standalone("old"), Map.of(), sets.subList(0, 1));

        assertThat(config.mistakes()).singleElement().asString().contains("backup.recipients", "keygen");
        assertThat(Cli.run("cluster", "backup", "keygen", key).err()).contains("exists already");
    }
}
