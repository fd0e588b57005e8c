package io.quorate.kv.client;

import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The nodes that a client knows, and the route to the leader: directly, or through a node that
 * forwards, if this machine cannot reach the leader.
 */
final class Routes implements AutoCloseable {

    /** How long a node may leave all calls unanswered until others are preferred. */
    static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** After this time, the client asks a forwarding node again for the leader. */
    private static final long FORWARDED_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /**
     * Where a try goes.
     *
     * @param forwarded whether the node may forward it to the leader
     * @param sinceNanos when the route was chosen
     */
    record Route(String endpoint, boolean forwarded, long sinceNanos) {

        /** To a node that answers itself, or names the leader. */
        static Route to(String endpoint) {
            return new Route(endpoint, false, System.nanoTime());
        }

        /** The route through a node that forwards to the leader. */
        static Route through(String endpoint) {
            return new Route(endpoint, true, System.nanoTime());
        }
    }

    private final KvClientConfig config;
    private final KvProtocol protocol;
    private final ConcurrentHashMap<String, NodeConnection> nodes = new ConcurrentHashMap<>();
    private volatile Route begin;

    Routes(KvClientConfig config) {
        this.config = config;
        this.protocol = KvProtocol.named(config.protocol());
        String first = config.endpoints().get(0);
        this.begin = config.followLeader() ? Route.to(first) : Route.through(first);
    }

    /** Prepares the connection of the first call. */
    void prepare() {
        node(begin.endpoint()).forCalls(begin.forwarded()).prepare();
    }

    /** The route of a new call. */
    Route first() {
        Route believed = begin;
        if (!config.followLeader()) {
            return believed;
        }
        if (isSilent(believed.endpoint())) {
            believed = Route.to(after(believed.endpoint()));
            begin = believed;
        }
        boolean isOld = System.nanoTime() - believed.sinceNanos() > FORWARDED_NANOS_MAX;
        return believed.forwarded() && isOld ? Route.to(believed.endpoint()) : believed;
    }

    /** The endpoint at which calls begin. */
    String target() {
        return begin.endpoint();
    }

    /** Lets further calls begin with this way. */
    void prefer(Route route) {
        begin = route;
    }

    /** Lets further calls begin at another endpoint. */
    void avoid(String endpoint) {
        if (config.followLeader() && begin.endpoint().equals(endpoint)) {
            begin = Route.to(after(endpoint));
        }
    }

    /** The next endpoint that is not silent; if all are, the next one. */
    String after(String endpoint) {
        List<String> endpoints = config.endpoints();
        int from = endpoints.indexOf(endpoint);
        for (int step = 1; step <= endpoints.size(); step++) {
            String next = endpoints.get((from + step) % endpoints.size());
            if (!isSilent(next)) {
                return next;
            }
        }
        return endpoints.get((from + 1) % endpoints.size());
    }

    /** Whether the client was given this endpoint. */
    boolean isConfigured(String endpoint) {
        return config.endpoints().contains(endpoint);
    }

    /**
     * Whether a leader that was named can be called from here, with the client's token if it has
     * one. Nodes name a leader that has fallen silent until another is elected.
     */
    boolean isReachable(String leader) {
        KvSecurity security = config.security();
        return KvClientConfig.isEndpoint(leader)
                && (security.token().isEmpty() || security.mayShowTokenAt(leader))
                && !isSilent(leader)
                && !node(leader).reach.isLost();
    }

    private boolean isSilent(String endpoint) {
        NodeConnection node = nodes.get(endpoint);
        return node != null && node.isSilentFor(SILENCE_NANOS_MAX);
    }

    NodeConnection node(String endpoint) {
        return nodes.computeIfAbsent(endpoint, this::connect);
    }

    private NodeConnection connect(String endpoint) {
        KvSecurity security = config.security();
        return new NodeConnection(
                protocol.connectionTo(endpoint, security.forwarding()),
                () -> protocol.connectionTo(endpoint, security));
    }

    @Override
    public void close() {
        nodes.values().forEach(NodeConnection::close);
        for (NodeConnection node : nodes.values()) {
            try {
                node.awaitEnd();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
