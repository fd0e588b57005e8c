package io.quorate.transport.inmemory;

import io.quorate.api.ConsensusError;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The process-wide registry in which in-memory transports find each other, by address. Tests also use it to simulate
 * partitions, by cutting the links between nodes. A cut applies to one named network: the part of an address before the
 * first {@code /} is the name of its network.
 */
public final class InMemoryNetwork {

    private static final ConcurrentHashMap<String, InMemoryTransport> LISTENING = new ConcurrentHashMap<>();
    private static final ConcurrentHashMap<String, InMemoryNetwork> NETWORKS = new ConcurrentHashMap<>();

    private final Set<Cut> cuts = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> unplugged = ConcurrentHashMap.newKeySet();

    private record Cut(NodeId from, NodeId to) {}

    private InMemoryNetwork() {}

    /** The network of this name. */
    public static InMemoryNetwork named(String name) {
        return NETWORKS.computeIfAbsent(name, key -> new InMemoryNetwork());
    }

    static InMemoryNetwork ofAddress(String address) {
        return named(address.substring(0, Math.max(0, address.indexOf('/'))));
    }

    /** Drops all envelopes from {@code from} to {@code to}, but not those in the other direction. */
    public void cut(NodeId from, NodeId to) {
        cuts.add(new Cut(from, to));
    }

    /** Drops all envelopes between {@code node} and each of {@code others}, in both directions. */
    public void isolate(NodeId node, Iterable<NodeId> others) {
        for (NodeId other : others) {
            cut(node, other);
            cut(other, node);
        }
    }

    /** Closes a node's connections, and refuses new ones. Unlike a cut, this shows in the links of both sides. */
    public void unplug(NodeId node) {
        unplugged.add(node);
    }

    /** Tells the other nodes that a node {@linkplain EnvelopeListener#onPeerDown is down}, on the calling thread. */
    public void reportDown(NodeId node) {
        for (InMemoryTransport transport : LISTENING.values()) {
            if (transport.network().equals(this)) {
                transport.onPeerDown(node);
            }
        }
    }

    /** Undoes every cut, and plugs all nodes in again. */
    public void heal() {
        cuts.clear();
        unplugged.clear();
    }

    /** Forgets this network. Call it once its transports are closed. */
    public void discard() {
        NETWORKS.values().remove(this);
    }

    boolean connects(NodeId one, NodeId other) {
        return !unplugged.contains(one) && !unplugged.contains(other);
    }

    boolean passes(NodeId from, NodeId to) {
        return cuts.isEmpty() || !cuts.contains(new Cut(from, to));
    }

    static void register(String address, InMemoryTransport transport) {
        if (LISTENING.putIfAbsent(address, transport) != null) {
            throw new ConsensusError.Invalid(
                            "address '" + address
                                    + "' is in use in this process; give each group its own network, with addresses such as 'shop/one' and 'bank/one'")
                    .asException();
        }
    }

    static void unregister(String address, InMemoryTransport transport) {
        LISTENING.remove(address, transport);
    }

    static @Nullable InMemoryTransport at(String address) {
        return LISTENING.get(address);
    }
}
