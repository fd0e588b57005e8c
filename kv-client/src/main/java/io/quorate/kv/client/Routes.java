package io.quorate.kv.client;

import io.quorate.api.HostPort;
import io.quorate.api.support.HostLookups;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The nodes that a client knows, and the route to the leader: directly, or through a node that
 * forwards, if this machine cannot reach the leader.
 */
final class Routes implements AutoCloseable {

    /** How long a node may leave all its calls unanswered before other nodes are preferred. */
    static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /**
     * How long calls go through a forwarding node before the client tries to reach the leader
     * directly again.
     */
    private static final long FORWARDED_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /**
     * The destination of one attempt.
     *
     * @param forwarded whether the node may forward the call to the leader
     * @param sinceNanos when the route was chosen
     */
    record Route(String endpoint, boolean forwarded, long sinceNanos) {

        /**
         * The route to a node that must not forward the call: it answers the call, or redirects to
         * the leader.
         */
        static Route to(String endpoint) {
            return new Route(endpoint, false, System.nanoTime());
        }

        /** The route through a node that forwards to the leader. */
        static Route through(String endpoint) {
            return new Route(endpoint, true, System.nanoTime());
        }
    }

    private final KvClientConfig config;
    private final Optional<HostLookups> lookups;
    private final BiFunction<String, KvSecurity, KvConnection> connector;
    private final ConcurrentHashMap<String, NodeConnection> nodes = new ConcurrentHashMap<>();
    private volatile Route preferred;
    private volatile boolean closed;

    Routes(
            KvClientConfig config,
            BiFunction<String, KvSecurity, KvConnection> connector,
            Optional<HostLookups> lookups) {
        this.lookups = lookups;
        this.config = config;
        this.connector = connector;
        String first = config.endpoints().get(0);
        this.preferred = config.followLeader() ? Route.to(first) : Route.through(first);
    }

    static Routes over(KvProtocol protocol, KvClientConfig config) {
        return new Routes(config, protocol::connectionTo, protocol.lookups());
    }

    /**
     * Starts to open the connection that the first call will use, and to look up all hosts, so that
     * a call waits for a slow name server only once.
     */
    void prepare() {
        node(preferred.endpoint()).forCalls(preferred.forwarded()).prepare();
        lookups.ifPresent(
                names -> config.endpoints().stream().flatMap(Routes::host).forEach(names::lookUp));
    }

    /** Whether the endpoint's host has no address yet, and its lookup is in progress. */
    boolean awaitsLookup(String endpoint) {
        return lookups.isPresent() && host(endpoint).anyMatch(lookups.get()::isUnanswered);
    }

    private static Stream<String> host(String endpoint) {
        return HostPort.findLenient(endpoint)
                .map(HostPort::host)
                .filter(HostLookups::isName)
                .stream();
    }

    /** The route of a new call. */
    Route first() {
        Route route = preferred;
        if (!config.followLeader()) {
            return route;
        }
        if (isSilent(route.endpoint())) {
            route = Route.to(after(route.endpoint()));
            preferred = route;
        }
        boolean isOld = System.nanoTime() - route.sinceNanos() > FORWARDED_NANOS_MAX;
        return route.forwarded() && isOld ? Route.to(route.endpoint()) : route;
    }

    /** The endpoint that new calls try first. */
    String target() {
        return preferred.endpoint();
    }

    /** Makes new calls try this route first. */
    void prefer(Route route) {
        preferred = route;
    }

    /** If new calls currently start at this endpoint, makes them start at the next endpoint. */
    void avoid(String endpoint) {
        if (config.followLeader() && preferred.endpoint().equals(endpoint)) {
            preferred = Route.to(after(endpoint));
        }
    }

    /**
     * The next configured endpoint, skipping those that have left their calls unanswered for {@link
     * #SILENCE_NANOS_MAX}; if all have, simply the next one.
     */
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

    /** The configured endpoint, if there is just one. */
    Optional<String> onlyEndpoint() {
        List<String> endpoints = config.endpoints();
        return endpoints.size() == 1 ? Optional.of(endpoints.get(0)) : Optional.empty();
    }

    /** Whether the endpoint is listed in the config. */
    boolean isConfigured(String endpoint) {
        return config.endpoints().contains(endpoint);
    }

    /**
     * Whether it is worth following a redirect to this leader: it must be reachable from here, and
     * the client must be allowed to send it the token. Nodes keep naming a failed leader until they
     * elect a new one.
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

    /** The connections to a node; closed ones after {@link #close}. */
    NodeConnection node(String endpoint) {
        NodeConnection node = nodes.computeIfAbsent(endpoint, this::connect);
        if (closed) {
            node.close();
        }
        return node;
    }

    private NodeConnection connect(String endpoint) {
        KvSecurity security = config.security();
        return new NodeConnection(
                connector.apply(endpoint, security.forwarding()),
                () -> connector.apply(endpoint, security));
    }

    @Override
    public void close() {
        closed = true;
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
