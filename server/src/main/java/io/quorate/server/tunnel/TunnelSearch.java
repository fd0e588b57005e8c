package io.quorate.server.tunnel;

import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.server.tunnel.v1.Frame;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;

/** Finds a node that takes a tunnel. It tries all targets in a round, and begins one for each tick. */
final class TunnelSearch {
    private static final int ROUNDS_MAX = 20;

    private final Tunnels tunnels;
    private final Tunnels.Route route;
    private Iterator<NodeId> round = Collections.emptyIterator();
    private boolean isPaused = true;
    private int rounds;
    private String problem = "no node with a replica is reachable";

    TunnelSearch(Tunnels tunnels, Tunnels.Route route) {
        this.tunnels = tunnels;
        this.route = route;
    }

    Frame.Builder opening() {
        return Frame.newBuilder().setOpen(route.destination()).setNamespaceId(route.namespaceId());
    }

    boolean isAbandoned() {
        return route.isAbandoned().getAsBoolean();
    }

    void onRefusal(String why) {
        problem = why;
    }

    /** Adds the end to the session of the next target, lets it wait for a tick, or fails it. */
    void resume(TunnelEnd end) {
        if (isPaused) {
            isPaused = false;
            rounds++;
            round = route.targets().get().iterator();
        }
        while (round.hasNext()) {
            Optional<Session> session = tunnels.sessionTo(round.next());
            if (session.isPresent()) {
                end.join(session.get());
                return;
            }
        }
        isPaused = true;
        if (rounds >= ROUNDS_MAX || !tunnels.resumeAtNextTick(end)) {
            end.abort(KvErrorCode.UNAVAILABLE, "the namespace cannot be served now: " + problem);
        }
    }
}
