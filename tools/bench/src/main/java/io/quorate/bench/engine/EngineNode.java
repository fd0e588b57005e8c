package io.quorate.bench.engine;

import io.quorate.api.Bytes;
import io.quorate.bench.cluster.ClusterNode;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.throughput.Agreement;
import io.quorate.bench.throughput.LeaderFailure;
import java.util.concurrent.CompletableFuture;

/**
 * A node that runs a consensus engine without the key-value server. Thread-safe. The futures of its operations never
 * fail.
 */
interface EngineNode extends ClusterNode {

    /** Proposes a command. Completes when this replica has applied it. */
    CompletableFuture<Outcome> propose(Bytes command);

    /** Submits a command. Completes with its result from the leader. Only {@code Overloaded} counts as refused. */
    CompletableFuture<Outcome> submit(Bytes command);

    /** Runs an empty query as a linearizable read, under a lease if leases are on. */
    CompletableFuture<Outcome> read();

    /** Asks this replica, which leads, to let node 1 lead. */
    CompletableFuture<Outcome> handOverToFirst();

    /**
     * Compares the states of the replicas. The future fails if this one does not respond.
     *
     * @param failed the number of a node that is left out, or 0
     */
    CompletableFuture<Agreement> compareStates(int failed);

    /** Lets this replica fail. After {@code MACHINE}, it may fail again with {@code PROCESS}. */
    void fail(LeaderFailure failure);

    /**
     * Sends buffered operations. An operation that is begun from the callback of an earlier one is sent without this
     * call.
     */
    default void flush() {}
}
