package io.quorate.client.group;

import io.quorate.calls.Nodes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The groups that one client calls, and the connections that they share. */
public final class Groups {

    /** How long the groups may take to close their sessions. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClientHost host;
    private final List<String> seeds;
    private final String cluster;
    private final Duration timeout;
    private final Nodes<PortNode> nodes;
    private final Map<OptionalInt, GroupClient> groups = new LinkedHashMap<>();
    private volatile List<String> endpoints;
    private boolean isClosed;

    /**
     * Any thread may call this.
     *
     * @param cluster the name that the cluster must have; empty for any
     */
    public Groups(ClientHost host, List<String> seeds, String cluster, Duration timeout) {
        this.cluster = cluster;
        this.host = host;
        this.seeds = seeds;
        this.endpoints = seeds;
        this.timeout = timeout;
        this.nodes = new Nodes<>(endpoint -> new PortNode(host, endpoint));
    }

    /**
     * The client of a group, which is created at its first use.
     *
     * @param group empty for the only group of the ports
     */
    public GroupClient get(OptionalInt group) {
        GroupClient client = groups.get(group);
        if (client == null) {
            client = new GroupClient(
                    host, nodes, group, seeds, cluster, this::clusterName, timeout, this::onEndpointsChanged);
            groups.put(group, client);
            if (isClosed) {
                client.close();
            }
            client.updateRoutes(seeds, endpoints);
            client.start();
        }
        return client;
    }

    /** Each group finds its history, since the nodes of two groups need never have met. */
    private String clusterName() {
        return groups.values().stream()
                .map(GroupClient::clusterName)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Those of all groups. Any thread may call this. */
    public List<String> endpoints() {
        return endpoints;
    }

    private void onEndpointsChanged() {
        endpoints = Stream.concat(
                        seeds.stream(), groups.values().stream().flatMap(group -> group.memberEndpoints().stream()))
                .distinct()
                .toList();
        groups.values().forEach(group -> group.updateRoutes(seeds, endpoints));
        nodes.retain(endpoints::contains);
    }

    /** Ends all calls, and completes when the sessions and then the connections are closed. */
    public CompletableFuture<?> close() {
        isClosed = true;
        CompletableFuture<?>[] sessions =
                groups.values().stream().map(GroupClient::close).toArray(CompletableFuture<?>[]::new);
        CompletableFuture<Void> done = CompletableFuture.allOf(sessions);
        host.after(CLOSE_NANOS, () -> done.complete(null));
        return done.whenComplete((closed, failure) -> nodes.close());
    }
}
