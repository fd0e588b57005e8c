package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/**
 * Three servers in this process, whose folder can be opened on any machine: its files name no port that must be free.
 */
final class PortableCluster implements AutoCloseable {

    private static final String CONFIG = """
            [cluster]
            name = "%1$s"
            [[cluster.members]]
            id = 1
            address = "localhost:1"
            [[cluster.members]]
            id = 2
            address = "localhost:2"
            [[cluster.members]]
            id = 3
            address = "localhost:3"
            [consensus]
            engine = "raft"
            transport = "inmemory"
            [storage.wal]
            segment_bytes = "1MiB"
            [server]
            data_dir = "data"
            admin = "local"
            listen = "localhost:0"
            resp_listen = "localhost:0"
            etcd_listen = "localhost:0"
            [http]
            listen = "off"
            """;

    private final List<Node> nodes = new ArrayList<>();

    /** Starts the nodes of a config, and waits until they take writes. */
    PortableCluster(Path file, String... sets) {
        Config config = new ConfigReader().read(file, Map.of(), List.of(sets));
        assertThat(config.mistakes()).isEmpty();
        try {
            for (int id = 1; id <= 3; id++) {
                nodes.add(Node.start(NodeConfigs.of(config, NodeId.of(id))));
            }
            eventually("kv", "put", "started", "yes");
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Writes the config of a new cluster, and returns its file. */
    static Path create(Path folder, String name) throws IOException {
        return Files.writeString(Files.createDirectories(folder).resolve("quorate.toml"), CONFIG.formatted(name));
    }

    /** Restores a backup as a new cluster in a folder, and starts that. */
    static PortableCluster restored(Path folder, String... source) throws IOException {
        Path config = create(folder, "restored");
        Quorate.Result result =
                Quorate.runHere(Stream.concat(Stream.of("cluster", "restore", "--config=" + config), Stream.of(source))
                        .toArray(String[]::new));
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return new PortableCluster(config);
    }

    Node node(int id) {
        return nodes.get(id - 1);
    }

    String address(int id, String protocol) {
        return node(id).clientAddress(protocol).orElseThrow();
    }

    Jedis redis(int id) {
        HostPort at = HostPort.parse(address(id, "resp"));
        return new Jedis(at.host(), at.port(), 60_000);
    }

    /** Makes the replica behind each node take a snapshot. */
    void snapshot(String namespace) {
        List<String> endpoints = nodes.stream().map(Node::clientAddress).toList();
        try (KvAdmin admin = KvAdmin.create(KvClientConfig.of(endpoints).inNamespace(namespace))) {
            endpoints.forEach(admin::snapshotAt);
        }
    }

    private String[] atNodes(Object... arguments) {
        String endpoints = nodes.stream().map(Node::clientAddress).collect(Collectors.joining(","));
        return Stream.concat(Stream.of(arguments), Stream.of("--endpoints=" + endpoints, "--timeout=60"))
                .map(Object::toString)
                .toArray(String[]::new);
    }

    /** Repeats a command until it succeeds. */
    void eventually(Object... arguments) {
        Quorate.eventually(atNodes(arguments));
    }

    /** The output of a command that must succeed. */
    String done(Object... arguments) {
        Quorate.Result result = Quorate.runHere(atNodes(arguments));
        assertThat(result.exit())
                .as("%s: %s%s", Arrays.toString(arguments), result.out(), result.err())
                .isZero();
        return result.out();
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
    }
}
