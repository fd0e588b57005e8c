package io.quorate.calls;

import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The nodes that a client has called, by their endpoints. Thread-safe.
 *
 * @param <N> a node with its connections
 */
public final class Nodes<N extends Node> implements AutoCloseable {

    private final Function<String, N> connect;
    private final ConcurrentHashMap<String, N> nodes = new ConcurrentHashMap<>();
    private volatile boolean closed;

    public Nodes(Function<String, N> connect) {
        this.connect = connect;
    }

    /** The node at an endpoint; a closed one after {@link #close}. */
    public N at(String endpoint) {
        N node = nodes.computeIfAbsent(endpoint, connect);
        if (closed) {
            node.close();
        }
        return node;
    }

    boolean isSilent(String endpoint) {
        N node = nodes.get(endpoint);
        return node != null && node.isSilentFor(Routes.SILENCE_NANOS_MAX);
    }

    /** Closes and forgets the nodes whose endpoints are not needed any more. */
    public void retain(Predicate<String> isNeeded) {
        nodes.forEach((endpoint, node) -> {
            if (!isNeeded.test(endpoint) && nodes.remove(endpoint, node)) {
                node.close();
            }
        });
    }

    /** Closes all nodes, without waiting for them. */
    @Override
    public void close() {
        closed = true;
        nodes.values().forEach(Node::close);
    }

    /** Waits a bounded time for {@link #close} to finish. */
    public void awaitEnd() {
        for (N node : nodes.values()) {
            try {
                node.awaitEnd();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
