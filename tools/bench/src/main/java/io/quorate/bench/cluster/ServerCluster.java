package io.quorate.bench.cluster;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.frame.FrameClient;
import io.quorate.bench.load.Outcome;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.KvStore;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.process.UnusedPorts;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Key-value servers in child JVMs, with their config file and a client that follows the leader. */
public final class ServerCluster {

    /** How long a call through the leader may take; it must outlast any election. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration SINGLE_NODE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(2);

    private final Closer closer;
    private final Path configFile;
    private final TreeMap<NodeId, NodeConfig> configs;
    private final Cluster<ServerNode> cluster;
    private final KvClient client;

    /**
     * Writes the config into a temporary folder in {@code parent}, but starts no node.
     *
     * @param settings override the config, each as {@code key=value}
     * @param closer closes the clients, kills the nodes and deletes the folder
     * @throws IllegalArgumentException if the config is invalid
     */
    public ServerCluster(LocalClusterConfig parts, List<String> settings, Path parent, Closer closer)
            throws IOException {
        Path folder = TemporaryFolder.create(parent, closer);
        this.closer = closer;
        this.configFile = folder.resolve("quorate.toml");
        this.configs = parts.nodeConfigs(LocalClusterConfig.read(configFile, parts.toml(folder), settings));
        List<ServerNode> nodes = new ArrayList<>();
        for (Map.Entry<NodeId, NodeConfig> node : configs.entrySet()) {
            NodeId id = node.getKey();
            int port = UnusedPorts.find(1).get(0);
            ChildJvm jvm = new ChildJvm(
                    "node " + id,
                    ChildJvm.javaOfNodes(ServerMain.class, List.of("-Xms64m", "-Xmx512m")),
                    Stream.concat(
                                    Stream.of(configFile.toString(), id.toString(), Integer.toString(port)),
                                    settings.stream())
                            .toList(),
                    folder.resolve("node-" + id + ".log"),
                    closer);
            List<String> address = List.of(node.getValue().clientAddress());
            nodes.add(new ServerNode(
                    id,
                    jvm,
                    connect(new KvClientConfig(address, SINGLE_NODE_TIMEOUT, false)),
                    new FrameClient("node " + id, port)));
        }
        this.cluster = new Cluster<>(parts.engine() + "/" + parts.transport(), nodes, WAIT_TIMEOUT);
        this.client = connect(clientConfig(KvProtocol.DEFAULT, CALL_TIMEOUT));
    }

    public Cluster<ServerNode> cluster() {
        return cluster;
    }

    public KvClient client() {
        return client;
    }

    /** Creates a client that is closed with the cluster. */
    public KvClient connect(KvClientConfig config) {
        KvClient connected = KvClient.create(config);
        closer.register(connected::close);
        return connected;
    }

    /**
     * The config of a client that follows the leader.
     *
     * @throws IllegalArgumentException if the nodes do not serve the protocol
     */
    public KvClientConfig clientConfig(String protocol, Duration timeout) {
        return new KvClientConfig(clientAddresses(protocol), timeout, true, protocol);
    }

    /**
     * The addresses at which the nodes serve a protocol.
     *
     * @throws IllegalArgumentException if they do not serve it
     */
    public List<String> clientAddresses(String protocol) {
        List<String> addresses = new ArrayList<>();
        for (NodeConfig node : configs.values()) {
            Optional<String> address = node.clientAddress(protocol);
            if (address.isEmpty()) {
                throw new IllegalArgumentException("nodes do not serve clients over " + protocol);
            }
            addresses.add(address.get());
        }
        return addresses;
    }

    /** Writes a key that consists of the number. */
    public CompletableFuture<Outcome> write(long number) {
        Bytes key = Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
        return Outcome.of(client.put(KvStore.DEFAULT_COLUMN_FAMILY, key, ServerNode.value(number)));
    }

    /** The config of the first node. All nodes have the same engine settings. */
    public NodeConfig nodeConfig() {
        return configs.firstEntry().getValue();
    }

    /** Lets nodes that start from now on accept admin calls from this machine. */
    public void enableAdminCalls() throws IOException {
        String table = "[server]\n";
        Files.writeString(configFile, Files.readString(configFile).replace(table, table + "admin = \"local\"\n"));
    }
}
