package io.quorate.calls;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The endpoints of one group, and the route to its leader: directly, or through a node that forwards, if this machine
 * cannot reach the leader. Thread-safe.
 *
 * @param <N> a node with its connections
 */
public final class Routes<N extends Node> {

    /** How long a node may leave all its calls unanswered before other nodes are preferred. */
    public static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /** How long calls go through a forwarding node before the client tries to reach the leader directly again. */
    private static final long FORWARDED_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /**
     * The destination of one attempt.
     *
     * @param forwarded whether the node is asked to forward the call to the leader
     * @param sinceNanos when the route was chosen
     */
    record Route(String endpoint, boolean forwarded, long sinceNanos) {}

    private final Nodes<N> nodes;
    private final boolean followsLeader;
    private final Predicate<String> mayCall;
    private final LongSupplier nanoTime;
    private volatile List<String> endpoints;
    private volatile Route preferred;

    /**
     * @param endpoints those that are tried in turn; at least one
     * @param followsLeader whether calls may go to other nodes than the first
     * @param mayCall whether the client's credentials may travel to an endpoint that a node names
     */
    public Routes(
            Nodes<N> nodes,
            List<String> endpoints,
            boolean followsLeader,
            Predicate<String> mayCall,
            LongSupplier nanoTime) {
        this.nodes = nodes;
        this.endpoints = List.copyOf(endpoints);
        this.followsLeader = followsLeader;
        this.mayCall = mayCall;
        this.nanoTime = nanoTime;
        this.preferred = new Route(endpoints.get(0), !followsLeader, nanoTime.getAsLong());
    }

    /** The timeout of one attempt of a call that may be retried at another node. */
    public static long attemptTimeoutNanos(long callTimeoutNanos) {
        return Math.max(SILENCE_NANOS_MAX, callTimeoutNanos / 4);
    }

    long nanoTime() {
        return nanoTime.getAsLong();
    }

    boolean followsLeader() {
        return followsLeader;
    }

    /** The route to a node that answers the call, or redirects to the leader. */
    Route to(String endpoint) {
        return new Route(endpoint, false, nanoTime());
    }

    /** The route through a node that forwards to the leader. */
    Route through(String endpoint) {
        return new Route(endpoint, true, nanoTime());
    }

    /** The route of a new call. */
    Route first() {
        Route route = preferred;
        if (!followsLeader) {
            return route;
        }
        if (nodes.isSilent(route.endpoint())) {
            route = to(after(route.endpoint()));
            preferred = route;
        }
        boolean isOld = nanoTime() - route.sinceNanos() > FORWARDED_NANOS_MAX;
        return route.forwarded() && isOld ? to(route.endpoint()) : route;
    }

    /** The endpoint that new calls try first. */
    public String target() {
        return preferred.endpoint();
    }

    /** Makes new calls try this route first. */
    void prefer(Route route) {
        preferred = route;
    }

    /** Makes new calls try this endpoint first. */
    public void prefer(String endpoint) {
        preferred = to(endpoint);
    }

    /** If new calls currently start at this endpoint, makes them start at the next endpoint. */
    public void avoid(String endpoint) {
        if (followsLeader && preferred.endpoint().equals(endpoint)) {
            preferred = to(after(endpoint));
        }
    }

    /** As {@link #avoid}, if the failure suggests that the node is in trouble, or not the client's. */
    public void avoidAfter(String endpoint, Failure failure) {
        // The node may time out before the client does, so treat its timeout like no response.
        if (!failure.isAnswer() || failure.kind() == Failure.Kind.TIMED_OUT || failure.isTurnedAway()) {
            avoid(endpoint);
        }
    }

    /**
     * The next listed endpoint, skipping those that have left their calls unanswered for {@link #SILENCE_NANOS_MAX}; if
     * all have, simply the next one.
     */
    String after(String endpoint) {
        List<String> listed = endpoints;
        int from = listed.indexOf(endpoint);
        for (int step = 1; step <= listed.size(); step++) {
            String next = listed.get((from + step) % listed.size());
            if (!nodes.isSilent(next)) {
                return next;
            }
        }
        return listed.get((from + 1) % listed.size());
    }

    /** The endpoints that are tried in turn. */
    public List<String> endpoints() {
        return endpoints;
    }

    /** Replaces the endpoints that are tried in turn, by at least one. */
    public void setEndpoints(List<String> listed) {
        endpoints = List.copyOf(listed);
    }

    /** The listed endpoint, if there is just one. */
    public Optional<String> onlyEndpoint() {
        List<String> listed = endpoints;
        return listed.size() == 1 ? Optional.of(listed.get(0)) : Optional.empty();
    }

    public boolean isListed(String endpoint) {
        return endpoints.contains(endpoint);
    }

    /** Whether a text that a node has sent is an endpoint that this client may call. */
    public boolean isCallable(String endpoint) {
        return Endpoints.isOne(endpoint) && mayCall.test(endpoint);
    }

    /**
     * Whether it is worth following a redirect to this leader. Nodes keep naming a failed leader until they elect a new
     * one.
     */
    boolean isReachable(String leader) {
        return isCallable(leader) && !nodes.isSilent(leader) && !node(leader).isLost();
    }

    public N node(String endpoint) {
        return nodes.at(endpoint);
    }
}
