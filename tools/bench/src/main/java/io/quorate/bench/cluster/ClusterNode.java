package io.quorate.bench.cluster;

import io.quorate.api.NodeId;
import io.quorate.bench.load.Work;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A node of a {@link Cluster}: in this JVM, in a child JVM, or run by someone else. */
public interface ClusterNode {

    NodeId id();

    /** Requests the node's status. The future fails if the node does not respond in time. */
    CompletableFuture<ReportedStatus> status();

    /** The child JVM that runs the node, if there is one. */
    default Optional<ChildJvm> process() {
        return Optional.empty();
    }

    /** Requests the {@link Allocations} of the node's child JVM. Fails if it does not respond. */
    default CompletableFuture<Work> allocations() {
        return CompletableFuture.completedFuture(Work.UNKNOWN);
    }

    /** Whether someone else runs the node, perhaps on another machine. */
    default boolean isExternal() {
        return false;
    }

    /** Starts the node's child JVM, if it has one. Returns before the node serves. */
    default void start() throws IOException {
        if (process().isPresent()) {
            process().get().start();
        }
    }

    /** Kills the node's child JVM, and returns when it has exited. */
    default void kill() {
        process().orElseThrow().kill();
    }
}
