package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.config.reader.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Configs in the forms of other programs. */
class OtherFormsTest {

    private static final String TABLE = """
            [consensus]
            replica_id = 0
            storage_type = "memory"
            transport_type = "memory"
            [consensus.cluster]
            size = 3
            [consensus.replicas]
            0 = { host = "127.0.0.1", consensus_port = 21000, client_port = 21100 }
            1 = { host = "127.0.0.1", consensus_port = 21001, client_port = 21101 }
            2 = { host = "127.0.0.1", consensus_port = 21002, client_port = 21102 }
            """;

    private static final String INSECURE = "[server]\ninsecure = true\n[transport.grpc]\ninsecure = true\n";

    private static final String PRODUCTION = INSECURE + """
                    [consensus]
                    replica_id = 1
                    storage_type = "wal"
                    transport_type = "tcp"
                    [consensus.storage]
                    wal_path = "./data/consensus/wal"
                    kv_data_path = "./data/rocksdb"
                    [consensus.network]
                    bind_address = "0.0.0.0:21201"
                    connect_timeout_ms = 5000
                    [consensus.performance]
                    message_batch_size = 100
                    [consensus.cluster]
                    0 = { host = "db0.example", consensus_port = 21200, client_port = 21300 }
                    1 = { host = "db1.example", consensus_port = 21201, client_port = 21301 }
                    2 = { host = "db2.example", consensus_port = 21202, client_port = 21302 }
                    """;

    private static final String ENDPOINTS = """
            [deployment]
            mode = "replicated"
            instance_id = 0
            replica_endpoints = ["localhost:21400", "localhost:21401", "localhost:21402"]
            [cluster]
            node_timeout_ms = 10000
            [database]
            base_path = "./data/replicated"
            """;

    private static final String OF_ONE_NODE = INSECURE + """
                    [node_config]
                    id = 2
                    client_addr = "0.0.0.0:21500"
                    internal_addr = "0.0.0.0:21601"
                    data_dir = "./data"
                    [cluster_config]
                    bootstrap = true
                    replication_factor = 3
                    initial_members = [
                      { id = 1, addr = "localhost:21600" },
                      { id = 2, addr = "localhost:21601" },
                      { id = 3, addr = "localhost:21602" },
                    ]
                    [raft_config]
                    heartbeat_interval_ms = 50
                    """;

    @TempDir
    Path directory;

    private Config read(String toml, String protocol) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.toml"), toml);
        return new ConfigReader().read(file, Map.of(), List.of(), protocol);
    }

    private NodeConfig node(String toml, int number) throws IOException {
        Config config = read(toml, "grpc");
        assertThat(config.mistakes()).isEmpty();
        return NodeConfigs.of(config, NodeId.of(number));
    }

    @Test
    void replicasInATableTalkOverTcpAndStayInMemory() throws IOException {
        NodeConfig node = node(TABLE, 1);
        assertThat(node.transport()).isEqualTo("grpc");
        assertThat(List.of(node.storage(), node.store())).containsOnly("memory");
        assertThat(node.members().get(2).address()).isEqualTo("127.0.0.1:21002");
        assertThat(node.clientAddress()).isEqualTo("127.0.0.1:21101");
        assertThat(read(TABLE, "grpc").warnings()).anyMatch(text -> text.contains("over TCP"));
        assertThat(read(TABLE.replace("size = 3", "size = 5"), "grpc").mistakes())
                .hasSize(1);
    }

    @Test
    void replicasInAListKeepTheirNumbers() throws IOException {
        StringBuilder list = new StringBuilder("[consensus]\nreplica_id = 3\n");
        for (int id = 1; id <= 3; id++) {
            list.append("[[consensus.replicas]]\nid = " + id + "\nhost = \"localhost\"\n")
                    .append("consensus_port = 2100" + id + "\nclient_port = 2110" + id + "\n");
        }
        assertThat(node(list.toString(), 3).clientAddress()).isEqualTo("localhost:21103");
        assertThat(read(list.toString(), "grpc").numbers().fromZero()).isFalse();
    }

    @Test
    void onlyMemberZeroGetsAnotherNumber() throws IOException {
        Config config = read(TABLE, "grpc");
        assertThat(config.numbers().node("0")).isEqualTo(NodeId.of(100));
        assertThat(config.numbers().node("2")).isEqualTo(NodeId.of(2));
        assertThat(config.numbers().own()).contains("0");
        assertThat(node(TABLE, 100).clientAddress()).isEqualTo("127.0.0.1:21100");
        assertThat(config.warnings()).anyMatch(text -> text.contains("member 0 is node 100"));
    }

    @Test
    void allNamesAreReachedThroughOneBoundAddress() throws IOException {
        NodeConfig node = node(PRODUCTION, 2);
        assertThat(node.clientAddress()).isEqualTo("0.0.0.0:21302");
        assertThat(node.members().get(2).clientAddress()).isEqualTo("db2.example:21302");
        assertThat(node.settingsOf(Part.TRANSPORT))
                .containsEntry("bind", "0.0.0.0")
                .containsEntry("insecure", "true")
                .containsEntry("connect_timeout", "5000ms");
        assertThat(node.dataDirectory()).isEqualTo(directory.resolve("data/node-2"));
        assertThat(read(PRODUCTION, "grpc").warnings())
                .contains("has no meaning here: consensus.performance.message_batch_size");
    }

    @Test
    void portsBetweenNodesAreDerivedFromTheEndpoints() throws IOException {
        NodeConfig node = node(ENDPOINTS, 1);
        assertThat(node.clientAddress()).isEqualTo("localhost:21401");
        assertThat(node.members().get(1).address()).isEqualTo("localhost:22401");
        assertThat(node.dataDirectory()).isEqualTo(directory.resolve("data/replicated/node-1"));
        assertThat(node.settingsOf(Part.TRANSPORT)).containsEntry("keepalive_timeout", "10000ms");

        NodeConfig thrift = NodeConfigs.of(read(ENDPOINTS, "thrift"), NodeId.of(1));
        assertThat(thrift.clientAddress("thrift")).contains("localhost:21401");
        assertThat(thrift.clientAddress()).isEqualTo("localhost:23401");
    }

    @Test
    void aFileForOneNodeNamesItAndIsChecked() throws IOException {
        NodeConfig node = node(OF_ONE_NODE, 2);
        assertThat(node.clientAddress()).isEqualTo("0.0.0.0:21500");
        assertThat(node.settingsOf(Part.ENGINE)).containsEntry("heartbeat_interval", "50ms");
        assertThat(read(OF_ONE_NODE, "grpc").numbers().own()).contains("2");
        String shorter = OF_ONE_NODE.replaceAll("\\[(\\w+)_config]", "[$1]");
        assertThat(node(shorter, 2)).isEqualTo(node);
        Map<String, String> wrong = Map.of(
                "id = 2\nclient", "id = 4\nclient",
                "factor = 3", "factor = 2",
                "{ id = 3,", "{ id = 1,",
                "  { id = 3, addr = \"localhost:21602\" },\n", "");
        wrong.forEach((right, other) -> {
            try {
                assertThat(read(OF_ONE_NODE.replace(right, other), "grpc").mistakes())
                        .as(other)
                        .isNotEmpty();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void whatMayProtectIsNotIgnoredAndSettingsHereCanStandBeside() throws IOException {
        assertThat(read(ENDPOINTS + "[security]\ntls_enabled = true\n", "grpc").mistakes())
                .singleElement()
                .asString()
                .contains("security.tls_enabled is not supported");
        Config both = read(ENDPOINTS + "[server]\nadmin = \"local\"\n", "grpc");
        assertThat(both.text("server.admin")).isEqualTo("local");
    }

    @Test
    void inShortFormSettingsOfTheClusterKeepTheirNames() throws IOException {
        String shorter = OF_ONE_NODE.replaceAll("\\[(\\w+)_config]", "[$1]");
        String named = "[cluster]\nname = \"prod\"\nnode_timeout_ms = 7000\n";
        NodeConfig node = node(shorter.replace("[cluster]\n", named), 2);
        assertThat(node.cluster()).hasToString("prod");
        assertThat(node.settingsOf(Part.TRANSPORT)).containsEntry("keepalive_timeout", "7000ms");
    }

    @Test
    void portsBeyondLoopbackStayClosedUnlessTheFileSaysSo() throws IOException {
        for (String file : List.of(PRODUCTION, OF_ONE_NODE)) {
            assertThat(read(file.replace(INSECURE, ""), "grpc").mistakes())
                    .singleElement()
                    .asString()
                    .contains("server.insecure = true");
            Config forClients = read(file.replace(INSECURE, "[server]\ninsecure = true\n"), "grpc");
            assertThat(NodePorts.mistakes(forClients, NodeId.of(2)))
                    .singleElement()
                    .asString()
                    .contains("transport.grpc.insecure = true");
        }
    }

    @Test
    void settingsOfTheTransportAreThoseOfTheNamedOne() throws IOException {
        NodeConfig node = node(PRODUCTION.replace("\"tcp\"", "\"thrift\"").replace("grpc]", "thrift]"), 2);
        assertThat(node.transport()).isEqualTo("thrift");
        assertThat(node.settingsOf(Part.TRANSPORT))
                .containsEntry("bind", "0.0.0.0")
                .containsEntry("insecure", "true")
                .containsEntry("connect_timeout", "5000ms");
    }

    @Test
    void foldersThatStayEmptyAreReported() throws IOException {
        String memory = PRODUCTION.replace("\"wal\"", "\"memory\"");
        assertThat(read(memory, "grpc").warnings()).anyMatch(text -> text.contains("forgets"));
        assertThat(read(PRODUCTION, "grpc").warnings()).noneMatch(text -> text.contains("forgets"));
        assertThat(read(TABLE, "grpc").warnings()).noneMatch(text -> text.contains("forgets"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"secret = \"x\"", "credentials = \"x\"", "api_key = \"x\"", "ca_file = \"x\"", "secure = true"})
    void everyKeyThatMayProtectIsRefused(String line) throws IOException {
        assertThat(read(ENDPOINTS + "[security]\n" + line + "\n", "grpc").mistakes())
                .hasSize(1);
    }
}
