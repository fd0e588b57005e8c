package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.process.SameJava;
import io.quorate.process.UnusedPorts;
import io.quorate.server.JsonText;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.TestNodes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that run until a signal stops them, in processes of their own. */
@Tag("slow")
class ServeCommandTest {

    @TempDir
    Path directory;

    private Path errors;
    private final List<Process> started = new ArrayList<>();

    @BeforeEach
    void nameFile() {
        errors = directory.resolve("errors.txt");
    }

    @AfterEach
    void killAll() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void nodeKeepsItsDataWhenItIsTerminatedAndLogsAsItsConfigSays() throws Exception {
        assertThat(logOfOneWrite(1, "--set=log.level=error")).isEmpty();
        assertThat(logOfOneWrite(2, "--set=log.format=json"))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(JsonText.object(line))
                        .containsEntry("level", "INFO")
                        .containsKey("formattedMessage"));
    }

    /** Starts a node, writes this version, terminates the node, and returns its log. */
    private List<String> logOfOneWrite(int version, String setting) throws Exception {
        Process server = serve(setting);
        String address = address(server);
        Cli put = Cli.run("kv", "put", "key", "value", "--endpoints", address, "--timeout", "60");
        assertThat(put.out()).as(put.err()).isEqualTo("OK, version " + version + System.lineSeparator());
        stop(server);
        Cli gone = Cli.run("kv", "get", "key", "--endpoints", address, "--timeout", "1");
        assertThat(gone.exit()).isEqualTo(6);
        assertThat(gone.err()).startsWith("quorate: no server at " + address + " (connection refused); ");
        return Files.readAllLines(errors);
    }

    @Test
    void demoThatStaysUpLeavesNoFilesWhenItIsTerminated() throws Exception {
        Path temporary = Files.createDirectory(directory.resolve("tmp"));
        Process demo = start(
                List.of("-Djava.io.tmpdir=" + temporary, "-XX:-UsePerfData"),
                "demo",
                "--ops=0",
                "--set=storage.wal.segment_bytes=1MiB",
                "--nodes=1");
        TestNodes.await(() -> hasError("status --endpoints "));
        try (Stream<Path> files = Files.list(temporary)) {
            assertThat(files).anyMatch(file -> file.toString().contains("quorate-demo-"));
        }
        stop(demo);
        try (Stream<Path> files = Files.list(temporary)) {
            assertThat(files).noneMatch(file -> file.toString().contains("quorate-demo-"));
        }
    }

    @Test
    void aReplicaOutlivesATakenPortASecondProcessOnItsDataAndTheLossOfItsLog() throws Exception {
        Process first;
        String address;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "localhost:" + taken.getLocalPort();
            first = serveReplica("first.toml", "--set=server.listen=" + address);
            TestNodes.await(() -> hasError("cannot listen at "));
        }
        assertThat(address(first)).isEqualTo(address);
        Process second = serveReplica("second.toml");

        assertThat(second.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(second.exitValue()).isEqualTo(1);
        assertThat(Files.readString(errors))
                .contains(directory.resolve("data").toString())
                .contains("is in use by another process");
        Cli put = Cli.run("kv", "put", "key", "value", "--endpoints", address, "--timeout", "60");
        assertThat(put.exit()).as(put.err()).isZero();

        assertRestartsAfterTheLossOfItsLog(first, address);
        stop(first);
        assertThat(Files.readAllLines(errors))
                .anyMatch(line -> line.matches(".*INFO .*node 1 serves clients at .*"))
                .anyMatch(line -> line.matches(".*INFO .*node 1 has stopped"));
    }

    private void assertRestartsAfterTheLossOfItsLog(Process server, String address) throws Exception {
        Files.delete(directory.resolve("data/node-1/consensus/0000000000000001.wal"));
        TestNodes.await(() -> hasError("node 1 is repaired: "));

        Cli get = Cli.run("kv", "get", "key", "--endpoints", address, "--timeout", "30");
        assertThat(get.out()).as(get.err()).isEqualToIgnoringNewLines("value");
        assertThat(Files.readString(errors)).containsOnlyOnce("node 1 closes to repair its files");
        assertThat(server.isAlive()).isTrue();
    }

    @Test
    void aPortThatStaysTakenIsNoMistakeOfTheConfig() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "localhost:" + taken.getLocalPort();
            NodeConfig node = nodeAt(address);
            assertThatThrownBy(() -> ListenAddresses.await(node, Duration.ZERO, output -> {}))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("node 1 cannot listen at " + address)
                    .hasMessageContaining("free the port");
        }
    }

    @Test
    void aNodeWaitsLongerForAPortThatAnOutgoingConnectionHas() throws Exception {
        try (Socket outgoing = new Socket()) {
            outgoing.bind(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), UnusedPorts.find(1).get(0)));
            NodeConfig node = nodeAt("localhost:" + outgoing.getLocalPort());
            Consumer<String> endsTheWait = line -> {
                throw new CancellationException(line);
            };
            assertThatThrownBy(() -> ListenAddresses.await(node, ListenAddresses.TIMEOUT, endsTheWait))
                    .hasMessageContaining("an outgoing connection")
                    .hasMessageEndingWith("it waits for up to 80 s");
        }
    }

    private NodeConfig nodeAt(String address) throws IOException {
        Path file = directory.resolve("taken.toml");
        Files.writeString(
                file, "[[cluster.members]]\nid = 1\naddress = \"" + address + "\"\nclient_address = \"localhost:0\"\n");
        Config config = new ConfigReader().read(file, Map.of(), List.of());
        return NodeConfigs.of(config, NodeId.of(1));
    }

    /** The only replica of a cluster, on ports of its own. */
    private Process serveReplica(String name, String... options) throws IOException {
        Path file = directory.resolve(name);
        LocalClusterConfig alone = new LocalClusterConfig("quorate", "raft", "grpc", "wal", "memory", 1);
        Files.writeString(file, alone.toml(directory) + TestNodes.SMALL_SEGMENTS);
        List<String> args = new ArrayList<>(List.of("serve", "--node=1", "--config=" + file));
        args.addAll(List.of("--set=storage.wal.scrub_share=1", "--set=log.level=info"));
        args.addAll(List.of(options));
        return start(List.of(), args.toArray(new String[0]));
    }

    private Process serve(String... options) throws IOException {
        List<String> args = new ArrayList<>();
        args.addAll(List.of(
                "serve",
                "--node=1",
                "--set=deployment.mode=standalone",
                "--set=kv.store=file",
                "--set=http.listen=localhost:0",
                "--set=server.listen=localhost:0",
                "--set=server.data_dir=" + directory.resolve("data")));
        args.addAll(List.of(options));
        return start(List.of(), args.toArray(new String[0]));
    }

    private Process start(List<String> jvmOptions, String... args) throws IOException {
        List<String> command = SameJava.command(Main.class, jvmOptions.toArray(String[]::new));
        command.addAll(List.of(args));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                .start();
        started.add(process);
        return process;
    }

    /** The address at which a server says that it serves clients. */
    private String address(Process server) throws IOException {
        BufferedReader out = new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
        String line = out.readLine();
        if (line != null && line.contains(" begins with nothing")) {
            line = out.readLine();
        }
        assertThat(line)
                .as("%s", Files.readString(errors))
                .startsWith("node 1 of cluster quorate serves clients at localhost:");
        return line.substring(line.lastIndexOf(' ') + 1);
    }

    private static void stop(Process process) throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    }

    private boolean hasError(String text) {
        try {
            return Files.readString(errors).contains(text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
