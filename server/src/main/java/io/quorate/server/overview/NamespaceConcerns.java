package io.quorate.server.overview;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.catalog.Catalog;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.placement.Overviews;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tells operators in the node's own status that further namespaces need them. It gives numbers and
 * no names, since the tenants of {@code default} see this status too. Thread-safe.
 */
@Singleton
@Replicated
final class NamespaceConcerns implements StatusPart {

    /** A start, an election or a failed step of a move is over sooner. */
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A status may be asked for often, and its other parts cost little. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NodeId self;
    private final Supplier<List<NamespaceStatus>> namespaces;
    private final Predicate<String> hasConcerns;
    private final LongSupplier nanoTime;
    private final Map<Long, Long> troubledSinceNanos = new HashMap<>();
    private long countedNanos;
    private long lasting;

    @Inject
    NamespaceConcerns(
            NodeId self,
            Catalog catalog,
            Overviews overviews,
            OpenNamespaces open,
            Scheduler scheduler) {
        this(
                self,
                () ->
                        catalog.known().getNamespacesCount() == 0
                                ? List.of()
                                : overviews.known().getNamespacesList(),
                name -> open.get(name).filter(KvReplica::needsPerson).isPresent(),
                scheduler::nanoTime);
    }

    /**
     * @param hasConcerns whether this node's replica of a namespace reports any
     */
    NamespaceConcerns(
            NodeId self,
            Supplier<List<NamespaceStatus>> namespaces,
            Predicate<String> hasConcerns,
            LongSupplier nanoTime) {
        this.self = self;
        this.namespaces = namespaces;
        this.hasConcerns = hasConcerns;
        this.nanoTime = nanoTime;
        this.countedNanos = nanoTime.getAsLong() - FRESH_NANOS;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        long count = countLasting();
        if (count > 0) {
            StatusPart.concern(
                    status,
                    ConcernKind.NAMESPACES,
                    (count == 1 ? "a namespace" : count + " namespaces")
                            + " of node "
                            + self
                            + (count == 1 ? " has" : " have")
                            + " no leader, a replica that fails, or another problem",
                    "find which, and look at their status",
                    "quorate namespace list");
        }
    }

    private synchronized long countLasting() {
        long now = nanoTime.getAsLong();
        if (now - countedNanos >= FRESH_NANOS) {
            countedNanos = now;
            Set<Long> troubled =
                    namespaces.get().stream()
                            .filter(this::isTroubled)
                            .map(each -> each.getEntry().getId())
                            .collect(Collectors.toSet());
            troubledSinceNanos.keySet().retainAll(troubled);
            troubled.forEach(id -> troubledSinceNanos.putIfAbsent(id, now));
            lasting =
                    troubledSinceNanos.values().stream()
                            .filter(since -> now - since >= LASTING_NANOS)
                            .count();
        }
        return lasting;
    }

    /** A namespace that is being restored has no leader for as long as that takes. */
    private boolean isTroubled(NamespaceStatus namespace) {
        Optional<ReplicaStatus> own =
                namespace.getReplicasList().stream()
                        .filter(replica -> replica.getNode() == self.value())
                        .findFirst();
        return own.isPresent()
                && namespace.getEntry().getReady()
                && (namespace.getLeader() == 0
                        || !own.get().getState().getProblem().isEmpty()
                        || hasConcerns.test(namespace.getEntry().getName()));
    }
}
