package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.Mistake;
import io.quorate.server.config.NodeConfigs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client protocol is a module on the class path, and nothing else. */
@Tag("slow")
class FurtherProtocolTest {

    @TempDir
    Path directory;

    private final ClassLoader before = Thread.currentThread().getContextClassLoader();
    private URLClassLoader plugins;

    @BeforeEach
    void putOnClassPath() throws IOException {
        Path services = Files.createDirectories(directory.resolve("plugin/META-INF/services"));
        Files.writeString(services.resolve(KvFrontEndProvider.class.getName()), LineProtocol.class.getName());
        plugins = new URLClassLoader(
                new URL[] {directory.resolve("plugin").toUri().toURL()}, before);
        Thread.currentThread().setContextClassLoader(plugins);
    }

    @AfterEach
    void takeOffClassPath() throws IOException {
        Thread.currentThread().setContextClassLoader(before);
        plugins.close();
    }

    private Config config(String furtherLine) throws IOException {
        Path file = directory.resolve("quorate.toml");
        Files.writeString(file, """
                [[cluster.members]]
                id = 1
                address = "only"
                client_address = "localhost:%d"
                %s
                [consensus]
                engine = "mock"
                transport = "inmemory"
                storage = "memory"
                [kv]
                store = "memory"
                [http]
                listen = "off"
                [server]
                data_dir = "%s"
                """.formatted(TestNodes.freePort(), furtherLine, directory.resolve("data")));
        return new ConfigReader().read(file, Map.of(), List.of());
    }

    private static String ask(String address, String question) {
        HostPort node = HostPort.parse(address);
        try (Socket socket = new Socket(node.host(), node.port());
                PrintWriter out = new PrintWriter(socket.getOutputStream(), true, StandardCharsets.UTF_8);
                BufferedReader in =
                        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))) {
            out.println(question);
            return in.readLine();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void isServedAtTheAddressInTheConfig() throws IOException {
        String address = "localhost:" + TestNodes.freePort();
        Config config = config("line_address = \"" + address + "\"");
        assertThat(config.mistakes()).isEmpty();
        try (Node node = Node.start(NodeConfigs.of(config, NodeId.of(1)))) {
            assertThat(node.clientAddress("line")).contains(address);
            assertThat(ask(address, "status")).isEqualTo("node 1, 1 at " + address);
        }
    }

    @Test
    void getsItsOwnSettingsFromTheConfig() throws IOException {
        String address = "localhost:" + TestNodes.freePort();
        Config config = config("line_address = \"" + address + "\"\n[line]\nwidth = 40");
        assertThat(config.warnings()).noneMatch(warning -> warning.contains("line.width"));
        try (Node node = Node.start(NodeConfigs.of(config, NodeId.of(1)))) {
            assertThat(ask(node.clientAddress("line").orElseThrow(), "width")).isEqualTo("40");
        }
    }

    @Test
    void itsSettingsAreCheckedLikeAllOthers() throws IOException {
        assertThat(config("[line]\nwidth = 0").mistakes())
                .singleElement()
                .asString()
                .contains("line.width", "from 1 to 999");
        assertThat(config("[line]\nwidth = 41").mistakes())
                .singleElement()
                .asString()
                .contains("line.width", "must be even");
        assertThat(config("[line]\nwidth = 40").warnings())
                .anyMatch(warning -> warning.startsWith("line.width has no effect unless a node serves"));
    }

    @Test
    void learnsTheAddressesOfPeersAndWhetherItsNodeServes() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(
                directory, 3, "consensus.engine=raft", "consensus.storage=wal", "server.line_listen=localhost:0")) {
            String first = nodes.address(1, "line");
            TestNodes.await(() -> ask(first, "serving").equals("true"));
            TestNodes.await(() -> ask(first, "status").contains("2 at " + nodes.address(2, "line")));

            nodes.stop(2);
            nodes.stop(3);
            TestNodes.await(() -> ask(first, "serving").equals("false"));

            String moved = nodes.start(2).clientAddress("line").orElseThrow();
            TestNodes.await(() -> ask(first, "serving").equals("true"));
            TestNodes.await(() -> ask(first, "status").contains("2 at " + moved));
        }
    }

    @Test
    void isNotServedWithoutAnAddressInTheConfig() throws IOException {
        try (Node node = Node.start(NodeConfigs.of(config(""), NodeId.of(1)))) {
            assertThat(node.clientAddress("line")).isEmpty();
        }
    }

    @Test
    void hasSettingsByItself() {
        assertThat(new ConfigReader().settings().get("server.line_listen").description())
                .isEqualTo("The address at which clients are served over lines of text"
                        + " too, host:port, such as localhost:7007; if empty, the"
                        + " member's line_address, if it has one.");
    }

    @Test
    void needsNoClient() {
        assertThat(KvFrontEndProvider.all().names()).containsExactly("grpc", "line", "thrift");
        assertThat(KvProtocol.all().names()).containsExactly("grpc", "thrift");
    }

    @Test
    void isHeldToTheRulesOfAddresses() throws IOException {
        assertThat(config("line_address = \"0.0.0.0:1\"").mistakes())
                .singleElement()
                .extracting(Mistake::problem)
                .asString()
                .contains("can be reached from other machines");
    }

    @Test
    void isRefusedByNameIfItIsNotThere() throws IOException {
        assertThat(config("resp_address = \"localhost:1\"").mistakes())
                .singleElement()
                .extracting(Mistake::problem)
                .isEqualTo("is no setting: there is no client protocol 'resp'; on the class path:"
                        + " grpc, line, thrift");
        Config set = new ConfigReader().read(null, Map.of(), List.of("server.resp_listen=localhost:1"));
        assertThat(set.mistakes())
                .anySatisfy(mistake -> assertThat(mistake.problem()).contains("there is no client protocol 'resp'"));
    }
}
