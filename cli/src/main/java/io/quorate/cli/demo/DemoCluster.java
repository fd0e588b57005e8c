package io.quorate.cli.demo;

import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.cli.local.Folders;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.cli.local.NodeCertificates;
import io.quorate.server.config.Config;
import io.quorate.server.config.LogConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.log.Logging;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The replicas of a demo, in one process and one temporary directory. */
final class DemoCluster implements AutoCloseable {

    private final Path directory;
    private final String protocol;
    private final TreeMap<NodeId, NodeConfig> configs = new TreeMap<>();
    private final TreeMap<NodeId, Node> running = new TreeMap<>();

    private DemoCluster(Path directory, String protocol) {
        this.directory = directory;
        this.protocol = protocol;
    }

    /**
     * Writes a config, and reads it as a server would.
     *
     * @throws IllegalArgumentException if the options are invalid
     */
    static DemoCluster of(DemoOptions options) throws IOException {
        Path directory = Files.createTempDirectory("quorate-demo-");
        DemoCluster cluster = new DemoCluster(directory, options.protocol);
        try {
            cluster.configure(options);
            return cluster;
        } catch (RuntimeException | IOException e) {
            cluster.close();
            throw e;
        }
    }

    /** Starts all replicas. */
    void start() {
        configs.keySet().forEach(this::start);
    }

    private void configure(DemoOptions options) throws IOException {
        LocalClusterConfig local = new LocalClusterConfig(
                "demo", options.engine, options.transport, options.storage, options.store, options.nodes);
        String toml = local.toml(directory, true) + (options.tls ? tls(options) : "");
        List<String> sets = new ArrayList<>(options.sets);
        if (options.killLeader) {
            // The other nodes would log warnings about the kill, which the demo reports itself.
            sets.add(0, "log.level=error");
        }
        Config config = LocalClusterConfig.read(directory.resolve("quorate.toml"), toml, sets);
        configs.putAll(local.nodeConfigs(config));
        Logging.apply(LogConfig.of(config));
    }

    /** Creates the certificates, and returns the lines of the config that name them. */
    private String tls(DemoOptions options) throws IOException {
        if (!NodeCertificates.isSupportedBy(options.transport)) {
            throw new IllegalArgumentException("transport '" + options.transport + "' has no TLS; leave out --tls");
        }
        Path folder = directory.resolve("tls");
        NodeCertificates.issue(folder, "demo", Duration.ofDays(365), options.nodes, id -> List.of("localhost"));
        String settings = NodeCertificates.settings(folder.toString());
        return "[transport." + options.transport + "]\n" + settings + "\n";
    }

    void start(NodeId id) {
        NodeConfig config = configs.get(id);
        if (config != null) {
            running.put(id, Node.start(config));
        }
    }

    void kill(NodeId id) {
        Node node = running.remove(id);
        if (node != null) {
            node.kill();
        }
    }

    /** The running node that leads the newest epoch. */
    Optional<NodeId> leader() {
        return running.entrySet().stream()
                .filter(entry -> status(entry.getValue()).leading())
                .max(Comparator.comparingLong(entry -> status(entry.getValue()).epoch()))
                .map(Map.Entry::getKey);
    }

    private static EngineStatus status(Node node) {
        return node.engineStatus().orElseThrow();
    }

    /** The newest epoch in which a running node leads. */
    OptionalLong epochOfLeader() {
        return running.values().stream()
                .map(DemoCluster::status)
                .filter(EngineStatus::leading)
                .mapToLong(EngineStatus::epoch)
                .max();
    }

    /** The client addresses of the replicas, for the chosen protocol. */
    List<String> clientAddresses() {
        List<String> addresses = new ArrayList<>();
        configs.values()
                .forEach(config -> addresses.add(config.clientAddress(protocol).orElseThrow()));
        return addresses;
    }

    /** The HTTP address of the first node's status page. */
    String page() {
        return configs.firstEntry().getValue().httpAddress();
    }

    TreeMap<NodeId, Node> nodes() {
        return running;
    }

    @Override
    public void close() {
        running.values().forEach(Node::close);
        running.clear();
        Folders.remove(directory);
    }
}
