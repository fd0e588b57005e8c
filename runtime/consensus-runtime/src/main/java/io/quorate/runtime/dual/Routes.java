package io.quorate.runtime.dual;

import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * The {@link Route} to each peer. A transport does not announce its connections, so the routes follow its links
 * whenever somebody needs them. Thread-safe; it holds no lock while it calls a transport.
 */
final class Routes {

    /** For how long senders rely on the last look at the links. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Transport main;
    private final Transport second;
    private final Map<NodeId, Route> routes = new ConcurrentHashMap<>();
    private final AtomicLong looks = new AtomicLong();
    private volatile long followedNanos;

    Routes(Transport main, Transport second) {
        this.main = main;
        this.second = second;
    }

    static Map<NodeId, PeerLink> linksByPeer(Transport transport) {
        return transport.links().stream().collect(Collectors.toMap(PeerLink::peer, link -> link));
    }

    /** The route as it was at the last look; empty for a node that is no peer. */
    Optional<Route> find(NodeId peer) {
        return Optional.ofNullable(routes.get(peer));
    }

    /** The transport for the next envelope. Any will refuse one for a node that is no peer. */
    Transport transportTo(NodeId peer) {
        Route route = routes.get(peer);
        if (route == null || !route.isConnected() || System.nanoTime() - followedNanos > FRESH_NANOS) {
            follow();
            route = routes.get(peer);
        }
        return route == null ? main : route.transport();
    }

    /** Looks at the links, and returns one for each peer. */
    List<PeerLink> follow() {
        followedNanos = System.nanoTime();
        long look = looks.incrementAndGet();
        List<PeerLink> atMain = main.links();
        Map<NodeId, PeerLink> atSecond = linksByPeer(second);
        Set<NodeId> peers = atMain.stream().map(PeerLink::peer).collect(Collectors.toSet());
        routes.entrySet()
                .removeIf(each ->
                        !peers.contains(each.getKey()) && each.getValue().isOlderThan(look));
        return atMain.stream()
                .map(link -> routes.computeIfAbsent(link.peer(), peer -> new Route(main, second))
                        .follow(look, link, atSecond.get(link.peer())))
                .toList();
    }
}
