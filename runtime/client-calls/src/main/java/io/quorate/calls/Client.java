package io.quorate.calls;

import java.util.concurrent.CompletableFuture;

/**
 * What the calls of one client to one group share.
 *
 * @param <N> a node with its connections
 */
public interface Client<N extends Node> {

    Routes<N> routes();

    /** Returns a future that completes after a delay, or fails if the client is closed first. */
    CompletableFuture<Void> pause(long millis);

    boolean isClosed();

    /** Whether the endpoint's host has no address yet, and its lookup is in progress. */
    default boolean awaitsLookup(String endpoint) {
        return false;
    }
}
