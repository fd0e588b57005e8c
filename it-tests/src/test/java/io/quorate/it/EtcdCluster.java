package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.protocol.KvTls;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Nodes in this process that serve etcd's API, and their clients. */
final class EtcdCluster implements AutoCloseable {

    private final List<Node> nodes = new ArrayList<>();
    private final List<EtcdClient> clients = new ArrayList<>();

    EtcdCluster(Path directory, String engine, int count, String... sets) throws IOException {
        Files.createDirectories(directory);
        LocalClusterConfig cluster = new LocalClusterConfig("test", engine, "inmemory", "memory", "memory", count);
        cluster.nodeConfigs(LocalClusterConfig.read(
                        directory.resolve("quorate.toml"), cluster.toml(directory, true), List.of(sets)))
                .values()
                .forEach(config -> nodes.add(Node.start(config)));
        await(() -> nodes.stream()
                .allMatch(node -> node.engineStatus()
                        .map(status -> status.leader().isPresent())
                        .orElse(true)));
        if (count > 1) {
            for (int index = 0; index < count; index++) {
                EtcdClient client = client(index);
                await(() -> acceptsWrites(client));
            }
        }
    }

    /**
     * The leader refuses writes until all members have reported their programs. Revoking a lease that does not exist
     * goes through the log, and changes nothing.
     */
    private static boolean acceptsWrites(EtcdClient client) {
        Status.Code code = catchThrowableOfType(StatusRuntimeException.class, () -> client.revoke(1))
                .getStatus()
                .getCode();
        assertThat(code).isIn(Status.Code.UNAVAILABLE, Status.Code.NOT_FOUND);
        return code == Status.Code.NOT_FOUND;
    }

    Node node(int index) {
        return nodes.get(index);
    }

    /** Gives the leader the last index. */
    void sortLeaderLast() {
        await(() -> {
            List<Node> leaders = nodes.stream()
                    .filter(node -> node.engineStatus().orElseThrow().leading())
                    .toList();
            nodes.removeAll(leaders);
            nodes.addAll(leaders);
            return leaders.size() == 1;
        });
    }

    String address(int index) {
        return nodes.get(index).clientAddress("etcd").orElseThrow();
    }

    EtcdClient client(int index) {
        return client(index, Optional.empty());
    }

    EtcdClient client(int index, Optional<KvTls> tls) {
        return client(address(index), tls);
    }

    EtcdClient client(String address) {
        return client(address, Optional.empty());
    }

    private EtcdClient client(String address, Optional<KvTls> tls) {
        EtcdClient client = new EtcdClient(address, tls);
        clients.add(client);
        return client;
    }

    @Override
    public void close() {
        clients.forEach(EtcdClient::close);
        nodes.forEach(Node::kill);
    }
}
