package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.command.ExitCode;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --timeout} is for a command as a whole, however many calls it makes. */
@Tag("slow")
class TimeoutTest {

    @TempDir
    static Path directory;

    private static TestNodes nodes;

    @BeforeAll
    static void start() throws IOException {
        nodes = TestNodes.ledByFirst(directory, 3, "server.admin=local");
        // The first calls of a process are slow.
        TestNodes.await(
                () -> Cli.run("status", "--timeout=30", "--endpoints", leader()).exit() == 0);
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    private static String leader() {
        return nodes.address(nodes.leader());
    }

    private static Cli slowly(long callMillis, String command) {
        OtherNetwork.use(new SlowNetwork(callMillis));
        return Cli.run((command + " --timeout 1 --protocol " + OtherNetwork.NAME).split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kv get one other", "kv ping", "cluster remove 9"})
    void aSecondCallHasWhatTheFirstHasLeft(String command) {
        Cli late = slowly(600, command + " --endpoints " + leader());
        assertThat(late.exit()).as(late.err()).isEqualTo(ExitCode.UNANSWERED);
    }

    @Test
    void aWriteHasWhatTheCheckOfTheClusterHasLeft() throws IOException {
        Path folder = Files.createDirectory(directory.resolve("folder"));
        Files.writeString(folder.resolve("quorate.toml"), """
                [cluster]
                name = "quorate"
                [[cluster.members]]
                id = 1
                address = "localhost:1"
                client_address = "%s"
                """.formatted(leader()));
        // A folder has no addresses for other protocols.
        String usual = "quorate.protocol." + KvProtocol.DEFAULT;
        System.setProperty(usual, OtherNetwork.class.getName());
        try {
            OtherNetwork.use(new SlowNetwork(600));
            Cli late = Cli.run("kv", "put", "key", "value", "--timeout=1", "--dir=" + folder);
            assertThat(late.exit()).as(late.err()).isEqualTo(ExitCode.UNANSWERED);
        } finally {
            System.clearProperty(usual);
        }
    }

    @Test
    void discoveredMembersGetTheRemainingTimeout() {
        Cli status = slowly(600, "status --json --endpoints " + leader());
        assertThat(status.out()).contains("no answer within 1 s");
    }

    @Test
    void aNodeThatHangsLeavesTimeForDiscoveredMembers() throws IOException {
        try (ServerSocket hanging = new ServerSocket(0, 9, InetAddress.getLoopbackAddress())) {
            String endpoints = leader() + ",127.0.0.1:" + hanging.getLocalPort();
            OtherNetwork.use(new SlowNetwork(550));
            Cli status = Cli.run(
                    "status", "--json", "--timeout=20", "--protocol", OtherNetwork.NAME, "--endpoints", endpoints);
            assertThat(status.out()).containsOnlyOnce("no answer within");
        }
    }

    @Test
    void eachPartOfAnImportHasAllOfIt() throws IOException {
        Path file = directory.resolve("all.jsonl");
        Files.write(
                file,
                IntStream.range(0, 12)
                        .mapToObj(i -> "{\"cf\":\"f" + i + "\",\"key\":\"k\",\"value\":\"\"}")
                        .toList());
        DeadlineWatch network = new DeadlineWatch();
        OtherNetwork.use(network);
        Cli done = Cli.run(
                "kv",
                "import",
                file.toString(),
                "--timeout=60",
                "--protocol",
                OtherNetwork.NAME,
                "--endpoints",
                leader());
        assertThat(done.exit()).as(done.err()).isZero();
        assertThat(network.allowed()).isGreaterThan(Duration.ofMillis(60_400));
    }
}
