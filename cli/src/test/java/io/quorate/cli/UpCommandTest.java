package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.SameJava;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters of background processes of which a node is not as it should be. */
class UpCommandTest {

    @TempDir Path directory;
    private String folder;

    @BeforeEach
    void name() {
        folder = directory.resolve("cluster").toString();
    }

    @AfterEach
    void stopAll() {
        Cli.run("down", "--dir", folder);
    }

    private void init(int nodes) throws IOException {
        init(nodes, "memory");
    }

    private void init(int nodes, String store) throws IOException {
        Cli init =
                Cli.run(
                        "init",
                        folder,
                        "--nodes=" + nodes,
                        "--store=" + store,
                        "--client-port=0",
                        "--peer-port=0",
                        "--http-port=0");
        assertThat(init.exit()).as(init.err()).isZero();
        Files.writeString(
                Path.of(folder, "quorate.toml"),
                TestNodes.SMALL_SEGMENTS,
                StandardOpenOption.APPEND);
    }

    @Test
    void theOthersServeIfANodeCannot() throws IOException {
        init(3);
        // What a restore that was killed leaves.
        Path remains = Path.of(folder, "data", "node-3", ".restoring");
        Files.createDirectories(remains);
        Cli first = Cli.run("up", "--dir", folder);
        assertThat(first.exit()).isEqualTo(1);
        assertThat(first.err())
                .contains(
                        "cannot begin",
                        "waits for the nodes [3]",
                        "quorate cluster found --node 1");
        Cli found = Cli.run("cluster", "found", "--dir", folder, "--node", "1", "--json");
        assertThat(found.exit()).as(found.err()).isZero();

        Cli up = Cli.run("up", "--dir", folder, "--json");
        assertThat(up.exit()).as(up.err()).isEqualTo(1);
        assertThat(up.err())
                .contains("node 3 does not serve: its process has exited")
                .contains("was cut short: repeat it: quorate cluster restore FILE --config ")
                .contains(" --node 3");
        assertThat(up.json().get("nodes"))
                .asString()
                .contains("node=1", "node=2")
                .doesNotContain("node=3");
        Cli put = Cli.run("kv", "--dir", folder, "put", "key", "value");
        assertThat(put.exit()).as(put.err()).isZero();

        Files.delete(remains);
        Cli again = Cli.run("up", "--dir", folder);
        assertThat(again.exit()).as(again.err()).isZero();
        Cli already = Cli.run("up", "--dir", folder);
        assertThat(already.exit()).as(already.err()).isZero();
        assertThat(already.lines())
                .filteredOn(line -> line.contains("was running"))
                .hasSize(3)
                .allMatch(line -> line.length() <= 80);

        Cli killed = Cli.run("down", "--dir", folder, "--node", "leader", "--kill");
        assertThat(killed.exit()).as(killed.err()).isZero();
        assertThat(killed.lines()).hasSize(2).last().asString().endsWith("killed");
        assertThat(Cli.run("status", "--dir", folder).lines())
                .last()
                .asString()
                .startsWith("start what is down: quorate up --dir ");
    }

    @Test
    void aNodeThatRunsAlreadyIsNotStartedAgain() throws IOException {
        init(3);
        Path output = directory.resolve("said.txt");
        List<String> command = SameJava.command(Main.class);
        command.addAll(List.of("serve", "--config", folder + "/quorate.toml", "--node", "1"));
        Process server =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            TestNodes.await(() -> read(output).contains("serves clients at"));
            Cli up = Cli.run("up", "--dir", folder, "--json");
            assertThat(up.exit()).as(up.err()).isEqualTo(1);
            assertThat(up.err()).contains("node 1 runs already, not started by 'quorate up'");
            assertThat(up.json().get("nodes"))
                    .asString()
                    .contains("node=2", "node=3")
                    .doesNotContain("node=1");
            Path pid = Path.of(folder, "run", "node-1.pid");
            assertThat(pid).doesNotExist();

            // What a node leaves that 'quorate up' had started, and that was killed.
            Files.writeString(pid, Integer.toString(Integer.MAX_VALUE));
            assertThat(Cli.run("up", "--dir", folder).err())
                    .contains("node 1 runs already")
                    .doesNotContain("is started again");
        } finally {
            server.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"id = one, true", "id = 7, false"})
    void downStopsANodeWhateverTheConfigSaysNow(String edited, boolean isMistake)
            throws IOException {
        init(1);
        Cli up = Cli.run("up", "--dir", folder);
        assertThat(up.exit()).as(up.err()).isZero();
        long pid = Long.parseLong(Files.readAllLines(Path.of(folder, "run", "node-1.pid")).get(0));
        Path config = Path.of(folder, "quorate.toml");
        Files.writeString(config, Files.readString(config).replace("id = 1", edited));

        Cli down = Cli.run("down", "--dir", folder);

        assertThat(down.exit()).as(down.err()).isZero();
        assertThat(down.lines()).last().asString().matches("1 +" + pid + " +stopped");
        assertThat(down.err().contains("in the config")).as(down.err()).isEqualTo(isMistake);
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
                Files.readString(config)
                        .replace("\"wal\"", "\"memory\"")
                        .replace(TestNodes.SMALL_SEGMENTS, ""));
        assertThat(Cli.run(refused).err())
                .contains("warning: storage 'memory' loses the log")
                .doesNotContain("one voter");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
