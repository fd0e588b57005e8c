package io.quorate.bench.failover;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * Server processes that replicate numbers. {@link #write} is called by many threads, everything
 * else by one.
 */
public interface ServerCluster extends AutoCloseable {

    /** Makes clusters. */
    interface Factory {
        /**
         * A cluster without any running process.
         *
         * @throws IllegalArgumentException if there is no such cluster; the message has the reason
         */
        ServerCluster make(Combination combination) throws IOException;
    }

    /** How a write ended. */
    enum WriteOutcome {
        /** It is done, and stays so. */
        ACKNOWLEDGED,
        /** It may have been done. */
        UNKNOWN,
        /** It has not been done, and never will be. */
        REFUSED
    }

    /**
     * The status of a node.
     *
     * @param leading whether it believes that it leads
     * @param epoch the newest it knows
     * @param decided the newest position it knows to be decided
     * @param applied the newest position it has applied
     */
    record ServerStatus(boolean leading, long epoch, long decided, long applied) {}

    /** The digest of a node's state at a position. */
    record PositionedDigest(long position, String digest) {}

    /**
     * How long a node waits without a sign of a leader before it starts an election: a random time
     * between these bounds.
     *
     * @param min the lower bound
     * @param max the upper bound
     */
    record ElectionTimeout(Duration min, Duration max) {}

    /** All nodes, whether they run or not. */
    List<NodeId> nodes();

    /** The timeout that the nodes have; empty if the engine has none of a known name. */
    Optional<ElectionTimeout> electionTimeout();

    /** Starts the process of a node that does not run. Returns before it serves. */
    void start(NodeId node) throws IOException;

    /** Kills the process of a node without a warning, and returns when it is gone. */
    void kill(NodeId node);

    /**
     * The status of a node, as it reports it; empty if it does not answer.
     *
     * @throws IllegalStateException if its process has ended by itself; the message has its last
     *     output
     */
    Optional<ServerStatus> status(NodeId node);

    /** Writes a number that was never written before, through the leader. */
    CompletableFuture<WriteOutcome> write(long number);

    /** Passes on every number that this node itself holds. */
    void readAll(NodeId node, LongConsumer number);

    /** A fingerprint of the state that a node has applied, and of its position. */
    String digest(NodeId node);

    /** The digest with its position. The default suits nodes whose status never lags. */
    default PositionedDigest positionedDigest(NodeId node) {
        return new PositionedDigest(status(node).orElseThrow().applied(), digest(node));
    }

    /** Ends all processes and removes their files. */
    @Override
    void close() throws IOException;
}
