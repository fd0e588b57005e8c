package io.quorate.cli;

import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfigs;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A cluster of background processes on this machine: its folder, and the config in it. */
record LocalCluster(ClusterFolder folder, Config config) {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);

    /** Long enough for the first call of a process on a busy machine. */
    private static final Duration FIRST_CALL_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Reads the folder's config as its nodes do. Does not print its warnings.
     *
     * @throws UsageException if the config has mistakes
     */
    static LocalCluster read(ClusterFolder folder) {
        Config config = new ConfigReader().read(folder.config(), System.getenv(), List.of());
        ConfigFiles.refuse(config, folder.config());
        return new LocalCluster(folder, config);
    }

    String name() {
        return config.values().getOrDefault("cluster.name", "");
    }

    /** The client address of each node. */
    TreeMap<NodeId, String> endpoints() {
        TreeMap<NodeId, String> endpoints = new TreeMap<>();
        config.members().forEach(member -> endpoints.put(member.id(), member.clientAddress()));
        return endpoints;
    }

    String endpoint(NodeId node) {
        return endpoints().getOrDefault(node, "");
    }

    /** A client of one node, with the credentials that this node uses to call the others. */
    KvClient connect(NodeId node) {
        return connect(node, STATUS_TIMEOUT);
    }

    private KvClient connect(NodeId node, Duration timeout) {
        KvSecurity security = NodeConfigs.of(config, node).clients().asClient();
        return Endpoints.create(new KvClientConfig(List.of(endpoint(node)), timeout, false).as(security));
    }

    /** Requests the status of a node, and throws the client's exception if that fails. */
    StatusReply status(NodeId node) {
        return status(node, STATUS_TIMEOUT);
    }

    private StatusReply status(NodeId node, Duration timeout) {
        try (KvClient client = connect(node, timeout)) {
            return client.status(false).join();
        }
    }

    /** Whether a node reports that it is the leader; false if it does not answer. */
    boolean leads(NodeId node) {
        try {
            return status(node).getLeading();
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Whether any server answers at the endpoint of a node, whoever has started it. */
    boolean answers(NodeId node) {
        if (!listens(node)) {
            return false;
        }
        try {
            status(node, FIRST_CALL_TIMEOUT);
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /**
     * Whether the endpoint of a node accepts connections. A client's call to a closed port costs far more, and leaves
     * the client trying to connect in the background.
     */
    boolean listens(NodeId node) {
        HostPort address = HostPort.parse(endpoint(node));
        try {
            return Stream.of(InetAddress.getAllByName(address.host()))
                    .anyMatch(host -> PortProbe.accepts(new InetSocketAddress(host, address.port())));
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
