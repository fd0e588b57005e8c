package io.quorate.kv.protocol;

import java.util.OptionalInt;

/** Serves a node's clients over one protocol. */
public interface KvFrontEnd extends AutoCloseable {

    /** The address that it listens at, {@code host:port}, with the actual port. */
    String address();

    /**
     * The number of open connections, for the status and the metrics; empty if it is not counted.
     */
    default OptionalInt openConnections() {
        return OptionalInt.empty();
    }

    /** Reports, if the protocol has health checks, that the node does not serve clients. */
    default void tellNotServing() {}

    /** Cuts all connections at once. */
    void kill();

    /** Accepts no new calls, and gives running calls some time to end. */
    @Override
    void close();
}
