package io.quorate.kv.protocol;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Serves a node's clients over one protocol. */
public interface KvFrontEnd extends AutoCloseable {

    /** The listen address, {@code host:port}, with the port that was actually bound. */
    String address();

    /** The number of open connections, for the status and the metrics; empty if this front end does not count them. */
    default OptionalInt openConnections() {
        return OptionalInt.empty();
    }

    /** The largest request, for the status; empty if the protocol has no limit of its own. */
    default OptionalLong requestBytesMax() {
        return OptionalLong.empty();
    }

    /** The program that this protocol's writes call. The node checks that it can be called. */
    default Optional<String> program() {
        return Optional.empty();
    }

    /**
     * Why this front end refuses all writes for a reason of its own; empty if it does not. It becomes part of
     * {@link KvNode#writeObstacle} and of the status. Must be cheap.
     */
    default Optional<WriteObstacle> obstacle() {
        return Optional.empty();
    }

    /** The metrics that only this protocol has. Called once. */
    default List<FrontEndGauge> gauges() {
        return List.of();
    }

    /** Makes the protocol's health checks, if it has any, report permanently that the node is not serving. */
    default void tellNotServing() {}

    /**
     * Makes the health checks report whether the node {@link KvNode#takesWrites takes writes} now. Not called after
     * {@link #tellNotServing}.
     */
    default void setServing(boolean serving) {}

    /** Closes all connections at once, without waiting for calls. */
    void kill();

    /** Stops accepting calls, and waits a bounded time for the calls in flight. */
    @Override
    void close();
}
