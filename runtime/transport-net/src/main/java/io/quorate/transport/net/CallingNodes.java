package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that have a connection to this node. Guarded by its own monitor.
 *
 * <p>Invariant: at most one connection of each node and channel delivers envelopes; a newer connection replaces the
 * older one.
 *
 * <p>A limited number of nodes that are not peers may connect too: if this node's membership is outdated, it must
 * receive messages from members that it does not know yet.
 */
final class CallingNodes {

    /**
     * One connected node, with an {@link InboundLane} for each channel, which serializes the deliveries on that
     * channel.
     */
    private static final class Caller {
        private final InboundLane messages = new InboundLane();
        private final InboundLane bulk = new InboundLane();

        /** The number of open connections from this caller. */
        private int connections;

        InboundLane lane(Channel channel) {
            return channel == Channel.BULK ? bulk : messages;
        }
    }

    private final Predicate<NodeId> isPeer;
    private final Map<NodeId, Caller> callers = new HashMap<>();

    CallingNodes(Predicate<NodeId> isPeer) {
        this.isPeer = isPeer;
    }

    /**
     * Registers a new connection from the node {@code from}, and returns the lane that serializes its deliveries; empty
     * if too many non-peers are connected.
     */
    synchronized Optional<InboundLane> enter(NodeId from, Channel channel) {
        if (!callers.containsKey(from) && !isPeer.test(from) && nonPeers() >= Inbound.STRANGERS_MAX) {
            return Optional.empty();
        }
        Caller caller = callers.computeIfAbsent(from, key -> new Caller());
        caller.connections++;
        return Optional.of(caller.lane(channel));
    }

    private int nonPeers() {
        int count = 0;
        for (NodeId node : callers.keySet()) {
            count += isPeer.test(node) ? 0 : 1;
        }
        return count;
    }

    /** Counts a closed connection, and forgets the caller if that was its last one. */
    synchronized void leave(NodeId from) {
        Caller caller = callers.get(from);
        if (caller != null && --caller.connections == 0) {
            callers.remove(from);
        }
    }

    synchronized boolean isConnected(NodeId node) {
        return callers.containsKey(node);
    }

    /** Closes the connections of a node that is no longer a peer. */
    void disconnect(NodeId node) {
        @Nullable Caller caller;
        synchronized (this) {
            caller = callers.get(node);
        }
        if (caller != null) {
            caller.messages.take(null);
            caller.bulk.take(null);
        }
    }
}
