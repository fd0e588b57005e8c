package io.quorate.bench.engine;

import io.quorate.api.Bytes;
import io.quorate.bench.cluster.ClusterNode;
import io.quorate.bench.load.Outcome;
import java.util.concurrent.CompletableFuture;

/**
 * A node that runs a consensus engine without the key-value server. Thread-safe. The futures of its
 * operations never fail.
 */
interface Replica extends ClusterNode {

    /** Proposes a command. Completes when this replica has applied it. */
    CompletableFuture<Outcome> propose(Bytes command);

    /**
     * Submits a command. Completes with its result from the leader. Only {@code Overloaded} counts
     * as refused.
     */
    CompletableFuture<Outcome> submit(Bytes command);

    /** Requests a linearizable read. Completes when this replica could serve it. */
    CompletableFuture<Outcome> read();

    /**
     * Sends buffered operations. An operation that is begun from the callback of an earlier one is
     * sent without this call.
     */
    default void flush() {}
}
