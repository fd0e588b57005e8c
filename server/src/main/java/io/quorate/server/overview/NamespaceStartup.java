package io.quorate.server.overview;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.placement.Overviews;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps a node from being ready until its replicas of further namespaces are back after its start.
 * Otherwise a rolling restart would stop the next node too early, and cost them their quorums.
 * Thread-safe.
 */
@Singleton
@Replicated
final class NamespaceStartup {

    private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
    private static final long LAG_MAX = 1_000;

    private final NodeId self;
    private final Supplier<List<NamespaceStatus>> namespaces;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private volatile boolean isOver;

    @Inject
    NamespaceStartup(NodeId self, Overviews overviews, Scheduler scheduler) {
        this(self, () -> overviews.known().getNamespacesList(), scheduler::nanoTime);
    }

    NamespaceStartup(
            NodeId self, Supplier<List<NamespaceStatus>> namespaces, LongSupplier nanoTime) {
        this.self = self;
        this.namespaces = namespaces;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /**
     * What the node still waits for, as a phrase that follows "the node". Call it only once the
     * node has caught up in {@code default}, and so knows its replicas.
     */
    Optional<String> problem() {
        if (!isOver
                && (nanoTime.getAsLong() - startNanos >= WAIT_NANOS_MAX
                        || namespaces.get().stream().noneMatch(this::isAwaited))) {
            isOver = true;
        }
        return isOver ? Optional.empty() : Optional.of("is starting its replicas of namespaces");
    }

    private boolean isAwaited(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .filter(replica -> replica.getNode() == self.value())
                .anyMatch(NamespaceStartup::isStarting);
    }

    /** Waiting would not help a replica that has a problem. */
    private static boolean isStarting(ReplicaStatus replica) {
        return replica.getCourse() == ReplicaStatus.Course.STAYING
                && replica.getState().getProblem().isEmpty()
                && (!replica.hasLag() || replica.getLag() > LAG_MAX);
    }
}
