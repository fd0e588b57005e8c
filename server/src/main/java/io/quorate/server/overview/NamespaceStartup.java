package io.quorate.server.overview;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import io.quorate.runtime.group.ContactWatch;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.placement.Overviews;
import io.quorate.server.placement.RunningQuorum;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a node from being ready until its replicas of further namespaces are back after its start. Otherwise a rolling
 * restart would stop the next node too early, and cost them their quorums.
 *
 * <p>Their log and the build belong to the node, and are awaited without limit. A single replica is not, since one
 * tenant's damage must not take the node from the others. Thread-safe.
 */
@Singleton
@Replicated
final class NamespaceStartup {

    private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    /** How long a replica that has failed is given to get its repair from the others under way. */
    private static final long REPAIR_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private final NodeId self;
    private final Supplier<List<NamespaceStatus>> namespaces;
    private final BooleanSupplier hasLogProblem;
    private final LongSupplier nanoTime;
    private final Map<String, ContactWatch> catchUps = new HashMap<>();
    private long startNanos;
    private boolean isOver;

    @Inject
    NamespaceStartup(NodeId self, Overviews overviews, ReplicaReports reports, Scheduler scheduler) {
        this(
                self,
                () -> overviews.known().getNamespacesList(),
                () -> !reports.ownLog().getProblem().isEmpty(),
                scheduler::nanoTime);
    }

    NamespaceStartup(
            NodeId self,
            Supplier<List<NamespaceStatus>> namespaces,
            BooleanSupplier hasLogProblem,
            LongSupplier nanoTime) {
        this.self = self;
        this.namespaces = namespaces;
        this.hasLogProblem = hasLogProblem;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /**
     * What the node still waits for, as a phrase that follows "the node". Call it only once the node has caught up in
     * {@code default}, and so knows its replicas.
     */
    synchronized Optional<String> problem() {
        if (hasLogProblem.getAsBoolean() && own().findAny().isPresent()) {
            startNanos = nanoTime.getAsLong();
            isOver = false;
            catchUps.clear();
            return Optional.of("cannot use the log of its namespaces; 'quorate status' says why");
        }
        if (own().anyMatch(this::isUnsupported)) {
            return Optional.of("cannot run one of its namespaces; 'quorate status' says why");
        }
        // Each watch needs every look.
        isOver = isOver || own().filter(this::isAwaited).toList().isEmpty();
        return isOver ? Optional.empty() : Optional.of("is starting its replicas of namespaces");
    }

    private boolean isUnsupported(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .anyMatch(each ->
                        each.getNode() == self.value() && each.getState().getUnsupported());
    }

    private Stream<NamespaceStatus> own() {
        return namespaces.get().stream()
                .filter(RunningQuorum::shouldServe)
                .filter(each -> RunningQuorum.of(each).voters().contains(self.value()));
    }

    private boolean isAwaited(NamespaceStatus namespace) {
        ReplicaStatus replica = namespace.getReplicasList().stream()
                .filter(each -> each.getNode() == self.value())
                .findFirst()
                .orElseThrow();
        if (replica.getState().getVotes() && replica.hasLag() && hasCaughtUp(namespace, replica)) {
            return false;
        }
        long waitedNanos = nanoTime.getAsLong() - startNanos;
        return replica.getState().getProblem().isEmpty()
                ? waitedNanos < WAIT_NANOS_MAX
                : waitedNanos < REPAIR_NANOS_MAX && RunningQuorum.of(namespace).holds();
    }

    private boolean hasCaughtUp(NamespaceStatus namespace, ReplicaStatus replica) {
        long applied = replica.getState().getApplied();
        return applied
                >= catchUps.computeIfAbsent(
                                namespace.getEntry().getName(),
                                name -> new ContactWatch(nanoTime, ContactWatch.LAG_MAX))
                        .goal(applied + replica.getLag());
    }
}
