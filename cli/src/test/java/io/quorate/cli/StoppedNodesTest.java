package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.server.node.BreakingStorageProvider;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Background processes whose disks fail a sync. */
class StoppedNodesTest {

    @TempDir Path directory;

    @AfterEach
    void stopAll() {
        Cli.run("down", "--dir", folder());
    }

    private String folder() {
        return directory.resolve("cluster").toString();
    }

    /** The server's {@code StoppedNodeTest} breaks a disk under each engine. */
    @Test
    void upStartsNodesAgainThatLostASyncAndNothingIsLost() throws Exception {
        init();
        int leader = ((Number) done("up", "--json").json().get("leader")).intValue();
        for (int broken : List.of(leader, leader % 3 + 1)) {
            done("kv", "put", "key" + broken, "value");
            breakDisk(broken);
            assertThat(Files.readAllLines(Path.of(folder(), "log", "node-" + broken + ".log")))
                    .last(InstanceOfAssertFactories.STRING)
                    .contains("has stopped, start it again: storage failed");

            Cli up = done("up", "--json");
            assertThat(up.err())
                    .contains(
                            "node " + broken + " had ended, and is started again: storage failed");
            assertThat(up.json().get("nodes"))
                    .asString()
                    .containsOnlyOnce("state=started")
                    .contains("state=was running");
        }
        assertThat(done("kv", "get", "key" + leader).out()).contains("value");
        assertThat(done("kv", "get", "key" + (leader % 3 + 1)).out()).contains("value");
        TestNodes.await(() -> run("cluster", "digest").exit() == 0);
    }

    private void init() throws IOException {
        Cli init =
                Cli.run(
                        "init",
                        folder(),
                        "--nodes=3",
                        "--store=memory",
                        "--client-port=0",
                        "--peer-port=0",
                        "--http-port=0");
        assertThat(init.exit()).as(init.err()).isZero();
        Path config = Path.of(folder(), "quorate.toml");
        Files.writeString(
                config,
                Files.readString(config).replace("storage = \"wal\"", "storage = \"breaking\""));
    }

    /** Lets a sync of a node fail, and waits until its process has ended. */
    private void breakDisk(int node) throws IOException {
        BreakingStorageProvider.breakDisk(Path.of(folder(), "data", "node-" + node));
        // A leader cannot tell whether this takes effect.
        run("kv", "put", "open", "value");
        ClusterFolder cluster = new ClusterFolder(Path.of(folder()));
        TestNodes.await(() -> !isRunning(cluster, node));
    }

    private static boolean isRunning(ClusterFolder cluster, int node) {
        try {
            return cluster.process(NodeId.of(node)).isPresent();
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
        all.add("--dir=" + folder());
        return Cli.run(all.toArray(new String[0]));
    }
}
