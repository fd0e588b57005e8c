package io.quorate.server.config;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.config.reader.ConfigSources;
import io.quorate.config.reader.ReplicaKeys;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.fuzz.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node's config, in each dialect. One without mistakes must give a node its settings. The reader looks at the files
 * that a config names, so each path is replaced by one in the scratch folder.
 */
public final class ConfigParsers {

    private static final ConfigSchema SCHEMA = new ConfigSchema();
    private static final ConfigReader READER = new ConfigReader();

    private static final String OWN = """
            [[cluster.members]]
            id = 1
            address = "localhost:7001"
            client_address = "[::1]:50051"
            thrift_address = "localhost:9090"
            role = "voter"
            [consensus]
            engine = "paxos"
            paxos.quorum = "majority"
            [server]
            data_dir = "data"
            """;

    private static final String INLINE_MEMBERS = "cluster.members = [{id = 1, address = \"localhost:7001\"}]";

    private static final String NUMBERED_REPLICAS = """
            [consensus]
            replica_id = 1
            transport_type = "tcp"
            election_timeout_ms = 1000
            storage = { wal_path = "a/b/wal", kv_data_path = "a/kv" }
            network.bind_address = "0.0.0.0:7001"
            replicas.1 = { host = "db", consensus_port = 7001, client_port = 7002 }
            [server]
            insecure = true
            """;

    private static final String REPLICA_ENDPOINTS = """
            [deployment]
            instance_id = 0
            replica_endpoints = ["localhost:2000", "localhost:50000", "tcp://localhost:64000/"]
            """;

    private static final String INITIAL_MEMBERS = """
            node = { id = 1, client_addr = "0.0.0.0:7000", internal_addr = "0.0.0.0:7001" }
            [cluster]
            replication_factor = 3
            initial_members = [{id=1, addr="a:7001"}, {id=2, addr="b:7001"}, {id=3, addr="c:7001"}]
            [server]
            insecure = true
            """;

    private ConfigParsers() {}

    /** The first byte chooses the protocol of the clients' addresses. */
    public static Parser files() {
        return Parser.of(
                        () -> Parts.texts(
                                "0" + OWN,
                                "0" + INLINE_MEMBERS,
                                "1" + NUMBERED_REPLICAS,
                                "0" + REPLICA_ENDPOINTS,
                                "1" + INITIAL_MEMBERS),
                        input -> readFile(Parts.body(input), Parts.kind(input) % 2 == 0 ? "grpc" : "thrift"))
                .withExtremes(
                        Bytes.utf8("0a=" + "[".repeat(20_000)),
                        Bytes.utf8("0a=" + "{a=".repeat(10_000)),
                        Bytes.utf8("0" + "a.".repeat(10_000) + "a=1"))
                .withDamagedMax(40);
    }

    private static Config readFile(Bytes content, String protocol) throws IOException {
        // A comment with this name makes the reader look at the path in front of it.
        Parser.required(Optional.of(content)
                .filter(text -> !text.toUtf8().replace("\0", "").contains("/quorate.toml")));
        Path file = Scratch.file("config", content);
        return checked(Parser.unrefused(() -> {
            ConfigSources sources = new ServerSources(SCHEMA, protocol, Map.of());
            sources.readFile(file);
            return READER.read(file, Map.of(), confined(sources), protocol);
        }));
    }

    /** Each line is the argument of a {@code --set}. */
    public static Parser overrides() {
        return Parser.of(
                        () -> Parts.texts(
                                "0kv.value_bytes_max=2MiB\nconsensus.proposal_timeout=5s",
                                "1consensus.raft.election_timeout_max=2s\nconsensus.command_bytes_max=4MiB"),
                        input -> {
                            List<String> sets = new ArrayList<>(
                                    Parts.body(input).toUtf8().lines().toList());
                            Path file = Scratch.file(
                                    "config",
                                    Bytes.utf8(
                                            Parts.kind(input) % 2 == 0
                                                    ? "deployment.mode = 'standalone'"
                                                    : OWN.replace("\"paxos\"", "\"raft\"")));
                            return checked(Parser.unrefused(() -> {
                                ConfigSources sources = new ServerSources(SCHEMA, ClientProtocols.MAIN, Map.of());
                                sources.readSets(sets);
                                sets.addAll(confined(sources));
                                return READER.read(file, Map.of(), sets);
                            }));
                        })
                .withDamagedMax(40);
    }

    /** Overrides for the data's folder, and for all other paths that are given. */
    private static List<String> confined(ConfigSources sources) throws IOException {
        Path folder = Scratch.folder("empty");
        return SCHEMA.settings().entrySet().stream()
                .filter(setting -> setting.getValue().type() == Setting.Type.PATH)
                .map(Map.Entry::getKey)
                .filter(key ->
                        key.equals(ReplicaKeys.DATA_DIR) || sources.values().containsKey(key))
                .map(key -> key + "=" + folder)
                .toList();
    }

    private static Config checked(Config config) {
        Parser.required(Optional.of(config).filter(read -> read.mistakes().isEmpty()));
        NodeId node = config.members().isEmpty()
                ? Samples.SELF
                : config.members().get(0).id();
        Parser.unrefused(() -> NodeConfigs.of(config, node));
        return config;
    }
}
