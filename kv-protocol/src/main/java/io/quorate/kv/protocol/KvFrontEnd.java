package io.quorate.kv.protocol;

import java.util.OptionalInt;

/** Serves a node's clients over one protocol. */
public interface KvFrontEnd extends AutoCloseable {

    /** The listen address, {@code host:port}, with the port that was actually bound. */
    String address();

    /**
     * The number of open connections, for the status and the metrics; empty if this front end does
     * not count them.
     */
    default OptionalInt openConnections() {
        return OptionalInt.empty();
    }

    /** Makes the protocol's health checks, if it has any, report that the node is not serving. */
    default void tellNotServing() {}

    /** Makes the health checks report that the node is serving again. */
    default void tellServing() {}

    /** Closes all connections at once, without waiting for calls. */
    void kill();

    /** Stops accepting calls, and waits a bounded time for the calls in flight. */
    @Override
    void close();
}
