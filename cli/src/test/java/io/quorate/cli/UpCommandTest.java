package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.BreakingStorageProvider;
import io.quorate.server.node.Node;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters of background processes of which a node is not as it should be. */
@Tag("slow")
class UpCommandTest {

    @TempDir
    Path directory;

    private String folder;
    private final List<Node> unmanaged = new ArrayList<>();

    @BeforeEach
    void name() {
        folder = directory.resolve("cluster").toString();
    }

    @AfterEach
    void stopAll() {
        stopUnmanaged();
        run("down");
    }

    private void init(int nodes, String store) throws IOException {
        Cli init = Cli.run(
                "init",
                folder,
                "--nodes=" + nodes,
                "--store=" + store,
                "--client-port=0",
                "--peer-port=0",
                "--http-port=0");
        assertThat(init.exit()).as(init.err()).isZero();
        Files.writeString(Path.of(folder, "quorate.toml"), TestNodes.SMALL_SEGMENTS, StandardOpenOption.APPEND);
    }

    /** The steps share one cluster, since each start of a process takes seconds. */
    @Test
    void upStartsWhatIsMissingAndNamesWhatIsWrong() throws IOException {
        init(3, "memory");
        Path config = Path.of(folder, "quorate.toml");
        Files.writeString(
                config,
                Files.readString(config)
                        .replace("storage = \"wal\"", "storage = \"breaking\"")
                        .replace("[storage.wal]", "[storage.breaking]"));
        // What a restore that was killed leaves.
        Path remains = Files.createDirectories(Path.of(folder, "data", "node-3", ".restoring"));
        assertWaitsForAllUntilToldToFound();
        startUnmanaged(1);
        assertOthersServeIfANodeCannot();
        Files.delete(remains);
        assertRunningNodeIsNotStartedAgain();
        stopUnmanaged();
        assertNodesThatLostASyncStartAgainAndLoseNothing();
        assertAllRunUntilTheLeaderIsKilled();
    }

    private void assertWaitsForAllUntilToldToFound() {
        startUnmanaged(1);
        startUnmanaged(2);
        Cli up = run("up");
        assertThat(up.exit()).isEqualTo(1);
        assertThat(up.err()).contains("cannot begin", "waits for the nodes [3]", "quorate cluster found --node 1");
        stopUnmanaged();
        done("cluster", "found", "--node", "1", "--json");
    }

    private void assertOthersServeIfANodeCannot() {
        Cli up = run("up", "--json");
        assertThat(up.exit()).as(up.err()).isEqualTo(1);
        assertThat(up.err())
                .contains("node 3 does not serve: its process has exited")
                .contains("was cut short: repeat it: quorate cluster restore FILE --config ")
                .contains(" --node 3");
        assertThat(up.json().get("nodes")).asString().contains("node=2").doesNotContain("node=3");
        done("kv", "put", "key", "value", "--timeout=60");
    }

    private void assertRunningNodeIsNotStartedAgain() throws IOException {
        Cli up = run("up", "--json");
        assertThat(up.exit()).as(up.err()).isEqualTo(1);
        assertThat(up.err())
                .contains("node 1 runs already, not started by 'quorate up'")
                .doesNotContain("does not serve");
        assertThat(up.json().get("nodes"))
                .asString()
                .contains("node=2", "node=3")
                .doesNotContain("node=1");
        Path pid = Path.of(folder, "run", "node-1.pid");
        assertThat(pid).doesNotExist();

        // What a node leaves that 'quorate up' had started, and that was killed.
        Files.writeString(pid, Integer.toString(Integer.MAX_VALUE));
        assertThat(run("up").err()).contains("node 1 runs already").doesNotContain("is started again");
    }

    /** The server's {@code StoppedNodeTest} breaks a disk under each engine. */
    private void assertNodesThatLostASyncStartAgainAndLoseNothing() throws IOException {
        int leader = ((Number) done("up", "--json").json().get("leader")).intValue();
        List<Integer> leaderAndOther = List.of(leader, leader % 3 + 1);
        for (int broken : leaderAndOther) {
            done("kv", "put", "key" + broken, "value", "--timeout=60");
            breakDisk(broken);
            assertThat(Files.readAllLines(Path.of(folder, "log", "node-" + broken + ".log")))
                    .last(InstanceOfAssertFactories.STRING)
                    .contains("has stopped, start it again: storage failed");

            Cli up = done("up", "--json");
            assertThat(up.err()).contains("node " + broken + " had ended, and is started again: storage failed");
            assertThat(up.json().get("nodes"))
                    .asString()
                    .containsOnlyOnce("state=started")
                    .contains("state=was running");
        }
        for (int broken : leaderAndOther) {
            assertThat(done("kv", "get", "key" + broken, "--timeout=60").out()).contains("value");
        }
        TestNodes.await(() -> run("cluster", "digest").exit() == 0);
    }

    private void assertAllRunUntilTheLeaderIsKilled() {
        assertThat(done("up").lines())
                .filteredOn(line -> line.contains("was running"))
                .hasSize(3)
                .allMatch(line -> line.length() <= 80);

        Cli killed = done("down", "--node", "leader", "--kill");
        assertThat(killed.lines()).hasSize(2).last().asString().endsWith("killed");
        // It counts as not reached until the others have seen its connections close.
        TestNodes.await(() -> run("status").out().contains("start what is down"));
        assertThat(run("status").lines()).last().asString().startsWith("start what is down: quorate up --dir ");
    }

    @ParameterizedTest
    @CsvSource({"id = one, true", "id = 7, false"})
    void downStopsANodeWhateverTheConfigSaysNow(String edited, boolean isMistake) throws IOException {
        init(1, "memory");
        Path config = Path.of(folder, "quorate.toml");
        // A process with the arguments of a node, which waits for its input.
        Process node = new ProcessBuilder("sh", "-c", "echo; read line", "--config=" + config, "--node=1").start();
        try {
            assertThat(node.getInputStream().read()).isEqualTo('\n');
            long began = node.info().startInstant().orElseThrow().toEpochMilli();
            Path run = Files.createDirectories(Path.of(folder, "run"));
            Files.writeString(run.resolve("node-1.pid"), node.pid() + "\n" + began + "\n");
            Files.writeString(config, Files.readString(config).replace("id = 1", edited));

            Cli down = done("down");

            assertThat(down.lines()).last().asString().matches("1 +" + node.pid() + " +stopped");
            assertThat(down.err().contains("in the config")).as(down.err()).isEqualTo(isMistake);
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void aWarningIsPrintedOnce() throws IOException {
        init(1, "rocksdb");
        String[] refused = {"up", "--dir", folder, "--nodes", "2"};
        assertThat(Cli.run(refused).err()).contains("warning: one voter");
        assertThat(Cli.run(refused).err()).doesNotContain("warning");
        Path config = Path.of(folder, "quorate.toml");
        Files.writeString(
                config,
                Files.readString(config).replace("\"wal\"", "\"memory\"").replace(TestNodes.SMALL_SEGMENTS, ""));
        assertThat(Cli.run(refused).err())
                .contains("warning: storage 'memory' loses the log")
                .doesNotContain("one voter");
    }

    /** Starts a node in this process, of which {@code quorate up} has no record. */
    private void startUnmanaged(int id) {
        LocalCluster cluster = LocalCluster.read(new ClusterFolder(Path.of(folder)));
        unmanaged.add(Node.start(NodeConfigs.of(cluster.config(), NodeId.of(id))));
    }

    private void stopUnmanaged() {
        unmanaged.forEach(Node::close);
        unmanaged.clear();
    }

    /** Lets a sync of a node fail, and waits until its process has ended. */
    private void breakDisk(int node) throws IOException {
        BreakingStorageProvider.breakDisk(Path.of(folder, "data", "node-" + node));
        // A leader cannot tell whether this takes effect.
        run("kv", "put", "open", "value");
        TestNodes.await(() -> !isRunning(node));
    }

    private boolean isRunning(int node) {
        try {
            return new ClusterFolder(Path.of(folder)).process(NodeId.of(node)).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Cli done(String... args) {
        Cli ran = run(args);
        assertThat(ran.exit()).as(ran.out() + ran.err()).isZero();
        return ran;
    }

    private Cli run(String... args) {
        List<String> all = new ArrayList<>(List.of(args));
        all.add("--dir=" + folder);
        return Cli.run(all.toArray(new String[0]));
    }
}
