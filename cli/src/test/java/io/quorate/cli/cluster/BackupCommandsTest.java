package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.cli.Cli;
import io.quorate.cli.backup.Restoration;
import io.quorate.cli.backup.RestorePlan;
import io.quorate.cli.backup.ServerBackups;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupCommandsTest {

    private static final String[] SOME = {"--timeout", "60"};

    /** A backup of one key, which the tests only read. */
    private static Path small;

    @TempDir
    Path directory;

    @BeforeAll
    static void backUp(@TempDir Path folder) throws IOException {
        small = folder.resolve("state.backup");
        try (GrowingCluster cluster = GrowingCluster.start(folder, "raft")) {
            put(cluster.endpoints(), "key", "value");
            Cli saved = cluster.cluster("backup", small.toString());
            assertThat(saved.exit()).as(saved.err()).isZero();
        }
    }

    @Test
    void aBackupBecomesANewClusterOfEitherEngineThatRepeatsNoVersion() throws IOException {
        Path file = directory.resolve("state.backup");
        long position;
        long seen;
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft")) {
            for (int i = 0; i < 8; i++) {
                put(cluster.endpoints(), "key" + i, "value" + i);
            }
            Cli saved = cluster.cluster("backup", file.toString(), "--json");
            assertThat(saved.exit()).as(saved.err()).isZero();
            position = ((Number) saved.json().get("position")).longValue();
            assertThat(position).isGreaterThanOrEqualTo(8);
            seen = put(cluster.endpoints(), "key7", "lost");
            Cli over = cluster.cluster("backup", file.toString());
            assertThat(over.exit()).isEqualTo(1);
            assertThat(over.err()).contains("the file exists already");
        }
        for (String engine : List.of("raft", "paxos")) {
            seen = restoreEachNodeAndWrite(file, engine, position, seen);
        }
    }

    /** Returns the newest version that the restored cluster has given out. */
    private long restoreEachNodeAndWrite(Path file, String engine, long position, long seen) throws IOException {
        Path folder = Files.createDirectory(directory.resolve(engine));
        Path config = folder.resolve("quorate.toml");
        Files.writeString(config, newCluster(folder, "new-" + engine, engine));
        for (String id : List.of("1", "2", "3")) {
            Cli restored = restore(file, config, id);
            assertThat(restored.exit()).as(restored.err()).isZero();
            assertThat(restored.out()).contains("as of position " + position);
        }
        Cli twice = restore(file, config, "1");
        assertThat(twice.exit()).isEqualTo(1);
        assertThat(twice.err()).contains("is not empty, and stays as it is");
        long newest = seen;
        for (int life = 1; life <= 2; life++) {
            List<Node> nodes = start(config);
            try {
                String endpoints = nodes.stream().map(Node::clientAddress).collect(Collectors.joining(","));
                Cli get = kv("get", "key7", "--endpoints", endpoints);
                assertThat(get.out()).as(get.err()).contains("value7");
                long version = put(endpoints, "life", "" + life);
                assertThat(version).isGreaterThan(newest);
                newest = version;
                Cli watch = kv("watch", "--from", "" + seen, "--limit", "1", "--endpoints", endpoints);
                assertThat(watch.err()).as(watch.out()).contains("not all kept any more");
                TestNodes.await(() ->
                        Cli.run("cluster", "digest", "--endpoints", endpoints).exit() == 0);
            } finally {
                nodes.forEach(Node::close);
            }
        }
        return newest;
    }

    private static String newCluster(Path folder, String name, String engine) throws IOException {
        return new LocalClusterConfig(name, engine, "inmemory", "wal", "rocksdb", 3).toml(folder)
                + TestNodes.SMALL_SEGMENTS;
    }

    private static Cli restore(Path file, Path config, String node) {
        return Cli.run("cluster", "restore", file.toString(), "--config", config.toString(), "--node", node);
    }

    private static List<Node> start(Path file) {
        Config config = new ConfigReader().read(file, Map.of(), List.of());
        assertThat(config.mistakes()).isEmpty();
        List<Node> nodes = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            nodes.add(Node.start(NodeConfigs.of(config, NodeId.of(id))));
        }
        return nodes;
    }

    private static long put(String endpoints, String key, String value) {
        Cli put = kv("put", key, value, "--endpoints", endpoints, "--json");
        assertThat(put.exit()).as(put.err()).isZero();
        return ((Number) put.json().get("version")).longValue();
    }

    private static Cli kv(String... args) {
        List<String> all = new ArrayList<>(List.of("kv"));
        all.addAll(List.of(args));
        all.addAll(List.of(SOME));
        return Cli.run(all.toArray(new String[0]));
    }

    @Test
    void damagedBackupsAndThoseOfTheSameClusterAreRefused() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("again"));
        Path config = folder.resolve("quorate.toml");
        Files.writeString(config, newCluster(folder, "quorate", "raft"));
        Cli same = restore(small, config, "1");
        assertThat(same.exit()).isEqualTo(2);
        assertThat(same.err()).contains("give the new one another cluster.name");

        Files.writeString(config, newCluster(folder, "other", "raft"));
        assertThat(restore(small, config, "9").exit()).isEqualTo(2);
        Cli asApplication = Cli.run("cluster", "restore", small.toString(), "--data", folder + "/data");
        assertThat(asApplication.err()).contains("is a backup of the key-value server");
        byte[] whole = Files.readAllBytes(small);
        Path bad = directory.resolve("bad.backup");
        for (int at = 0; at < whole.length; at += Math.max(1, whole.length / 40)) {
            byte[] turned = whole.clone();
            turned[at] ^= 1;
            Files.write(bad, turned);
            refused(bad, config);
        }
        for (int length : new int[] {0, 7, 20, whole.length - 1}) {
            Files.write(bad, Arrays.copyOf(whole, length));
            refused(bad, config);
        }
        Files.write(bad, Arrays.copyOf(whole, whole.length + 1));
        refused(bad, config);
        try (Stream<Path> made = Files.list(folder)) {
            assertThat(made).containsExactly(config);
        }
    }

    private static void refused(Path file, Path config) {
        Cli refused = restore(file, config, "1");
        assertThat(refused.exit()).as(refused.out()).isEqualTo(1);
        assertThat(refused.err()).contains(file.toString());
    }

    @Test
    void aBackupComesFromANodeThatCanSendIt() throws IOException {
        Path file = directory.resolve("state.backup");
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft");
                ServerSocket silent = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            put(cluster.endpoints(), "key", "value");
            cluster.stop(1);
            Files.createFile(directory.resolve("state.backup.part"));
            String hanging = "localhost:" + silent.getLocalPort();
            Cli saved = Cli.run(
                    "cluster",
                    "backup",
                    file.toString(),
                    "--endpoints",
                    hanging + "," + cluster.endpoints(),
                    "--timeout",
                    "30");
            assertThat(saved.exit()).as(saved.err()).isZero();
            assertThat(file).exists();
        }
    }

    @Test
    void aRestoredNodeIsWhereItsDirectoryLeads() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("linked"));
        Path config = folder.resolve("quorate.toml");
        Files.writeString(config, newCluster(folder, "linked", "raft"));
        Config read = new ConfigReader().read(config, Map.of(), List.of());
        Path data = NodeConfigs.of(read, NodeId.of(1)).dataDirectory();
        Path disk = directory.resolve("disk");
        Files.createDirectories(data.getParent());
        Files.createSymbolicLink(data, disk);
        Cli nowhere = restore(small, config, "1");
        assertThat(nowhere.exit()).isEqualTo(1);
        assertThat(nowhere.err()).contains("is a link to a folder that is not there");

        // What a restoration that was killed leaves, and what a new file system has.
        Files.createDirectories(disk.resolve(".restoring/node/consensus"));
        Files.createDirectory(disk.resolve("lost+found"));
        Cli restored = restore(small, config, "1");
        assertThat(restored.exit()).as(restored.err()).isZero();
        assertThat(data).isSymbolicLink();
        try (Stream<Path> made = Files.list(disk)) {
            assertThat(made.map(path -> path.getFileName().toString()))
                    .containsExactlyInAnyOrder("consensus", "lost+found");
        }
        assertThat(restore(small, config, "1").err()).contains("is not empty");
    }

    @Test
    void noNodeStartsEmptyIfARestoreOfAllIsCutShort() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("all"));
        Path config = folder.resolve("quorate.toml");
        Files.writeString(config, newCluster(folder, "all", "raft"));
        Config read = new ConfigReader().read(config, Map.of(), List.of());
        BackupFile backup = ServerBackups.checked(BackupFile.open(small, done -> {}));
        List<Restoration> nodes = new ArrayList<>();
        List<Path> data = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            NodeConfig node = NodeConfigs.of(read, NodeId.of(id));
            nodes.add(new Restoration(node, RestorePlan.ofDefault(backup)));
            data.add(node.dataDirectory());
        }
        long first = backup.info().size();
        assertThatThrownBy(() -> Restoration.runAll(nodes, done -> {
                    if (done > first) {
                        throw new IllegalStateException("cut short");
                    }
                }))
                .hasMessage("cut short");
        assertThat(data).extracting(Restoration::isUnfinished).containsExactly(false, true, true);
        String[] restore = {"cluster", "restore", small.toString(), "--config", config.toString()};
        Cli again = Cli.run(restore);
        assertThat(again.exit()).as(again.err()).isZero();
        assertThat(data).allMatch(each -> Files.exists(each.resolve("consensus")));
        assertThat(Cli.run(restore).err()).contains("is not empty");
    }

    @Test
    void nodesAreNumberedAsInTheConfig() throws IOException {
        Path config = directory.resolve("other.toml");
        Files.writeString(
                config, "deployment.replica_endpoints = [\"localhost:1\", \"localhost:2\"," + " \"localhost:3\"]\n");
        Path none = directory.resolve("none.backup");
        assertThat(restore(none, config, "0").err()).contains(none + ": no such file");
        assertThat(restore(none, config, "3").exit()).isEqualTo(2);
    }

    @Test
    void aBackupThatCannotBeTakenLeavesNoFile() throws IOException {
        Path file = directory.resolve("none.backup");
        Cli nobody = Cli.run("cluster", "backup", file.toString(), "--endpoints", "localhost:1");
        assertThat(nobody.exit()).isEqualTo(6);
        try (GrowingCluster cluster = GrowingCluster.start(directory, "raft", "server.admin=closed")) {
            Cli closed = cluster.cluster("backup", file.toString());
            assertThat(closed.exit()).isEqualTo(1);
            assertThat(closed.err()).contains("administration is closed");
        }
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).noneMatch(path -> path.toString().contains("none.backup"));
        }
    }
}
