package io.quorate.cli.cluster;

import static io.quorate.cli.cluster.FolderCluster.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.cli.Cli;
import io.quorate.cli.backup.Restoration;
import io.quorate.cli.local.Folders;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StandaloneRestoreTest {

    @TempDir
    Path directory;

    private NodeConfig config;

    @BeforeEach
    void writeConfig() throws IOException {
        Path file = directory.resolve("quorate.toml");
        Files.writeString(file, """
                deployment.mode = "standalone"
                server.data_dir = "data"
                server.listen = "localhost:0"
                http.listen = "off"
                """);
        config = NodeConfigs.of(new ConfigReader().read(file, Map.of(), List.of()), NodeId.of(1));
    }

    private Cli cluster(String command, String... options) {
        String backup = directory.resolve("saved.backup").toString();
        String file = directory.resolve("quorate.toml").toString();
        return run(Stream.of("cluster", command, backup, "--config", file), Stream.of(options));
    }

    private static Cli kv(Node node, String... words) {
        Stream<String> command = Stream.of("kv", "--endpoints", node.clientAddress(), "--timeout", "60");
        return succeeded(run(command, Stream.of(words)));
    }

    private static Cli run(Stream<String> first, Stream<String> rest) {
        return Cli.run(Stream.concat(first, rest).toArray(String[]::new));
    }

    private static long put(Node node, String value) {
        return ((Number) kv(node, "put", "key", value, "--json").json().get("version")).longValue();
    }

    @Test
    void aClientStaysWithItsFolderAndFollowsItsRestore() throws IOException {
        String address = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        NodeConfig own = configAt(address, "data");
        Bytes key = Bytes.utf8("key");
        try (KvClient client = KvClient.create(new KvClientConfig(List.of(address), Duration.ofSeconds(5), true))) {
            for (int start = 0; start < 2; start++) {
                try (Node node = Node.start(own)) {
                    put(node, "saved");
                    assertThat(client.get("default", key, ReadMode.LINEARIZABLE).join())
                            .isPresent();
                }
            }
            try (Node node = Node.start(configAt(address, "other"))) {
                put(node, "other");
                assertThatThrownBy(() -> client.get("default", key, ReadMode.LINEARIZABLE)
                                .join())
                        .hasMessageContaining(address + " belongs to cluster");
            }

            succeeded(cluster("salvage", "--node", "1"));
            Folders.remove(own.dataDirectory());
            succeeded(cluster("restore", "--node", "1"));
            try (Node node = Node.start(own)) {
                put(node, "new");
                assertThat(client.get("default", key, ReadMode.LINEARIZABLE).join())
                        .contains(Bytes.utf8("new"));
            }
        }
    }

    private NodeConfig configAt(String address, String data) {
        List<String> sets = List.of("server.listen=" + address, "server.data_dir=" + directory.resolve(data));
        return NodeConfigs.of(new ConfigReader().read(directory.resolve("quorate.toml"), Map.of(), sets), NodeId.of(1));
    }

    @Test
    void aSalvagedFolderIsRestoredAboveTheVersionsThatFollowedIt() {
        try (Node node = Node.start(config)) {
            put(node, "saved");
        }
        succeeded(cluster("salvage", "--node", "1"));
        long lost = 0;
        try (Node node = Node.start(config)) {
            for (int i = 0; i < 10; i++) {
                lost = put(node, "lost");
            }
        }
        assertThat(cluster("restore", "--node", "1").err()).contains("is not empty");
        Folders.remove(config.dataDirectory());
        assertThat(cluster("restore").err()).contains("--node N");
        assertThat(cluster("restore", "--node", "1", "--set", "kv.store=memory").err())
                .contains("keeps nothing");

        succeeded(cluster("restore", "--node", "1"));

        assertThat(Restoration.isUnfinished(config.dataDirectory())).isFalse();
        try (Node node = Node.start(config)) {
            assertThat(kv(node, "get", "key").out()).contains("saved");
            assertThat(put(node, "new")).isGreaterThan(lost);
        }
    }
}
