package io.quorate.server.overview;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.placement.Overviews;
import io.quorate.server.placement.RunningQuorum;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.QuotaUse;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells operators in the node's own status that further namespaces need them. It gives numbers and no names, since the
 * tenants of {@code default} see this status too. Thread-safe.
 */
@Singleton
@Replicated
final class NamespaceConcerns implements StatusPart {

    /** A failed step of a move is over sooner. */
    private static final long TROUBLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The nodes report at different times, so a leader that hands over seems absent for less. */
    private static final long OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A status may be asked for often, and its other parts cost little. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NodeId self;
    private final Supplier<List<NamespaceStatus>> namespaces;
    private final BooleanSupplier isAlone;
    private final BooleanSupplier awaitsUpgrade;
    private final Predicate<String> hasConcerns;
    private final LongSupplier nanoTime;
    private final Map<Long, Long> troubledSinceNanos = new HashMap<>();
    private final Map<Long, Long> stoppedSinceNanos = new HashMap<>();
    private long countedNanos;
    private List<String> problems = List.of();

    @Inject
    NamespaceConcerns(
            NodeId self, LocalCatalog catalog, Overviews overviews, OpenNamespaces open, Scheduler scheduler) {
        this(
                self,
                () -> catalog.known().getNamespacesCount() == 0
                        ? List.of()
                        : overviews.known().getNamespacesList(),
                () -> catalog.known().getNamespacesCount() == 0,
                overviews::awaitsUpgrade,
                name -> open.get(name).filter(KvReplica::needsPerson).isPresent(),
                scheduler::nanoTime);
    }

    /**
     * @param isAlone whether {@code default} is the only namespace
     * @param awaitsUpgrade whether a member's release keeps the namespaces from growing
     * @param hasConcerns whether this node's replica of a namespace reports any
     */
    NamespaceConcerns(
            NodeId self,
            Supplier<List<NamespaceStatus>> namespaces,
            BooleanSupplier isAlone,
            BooleanSupplier awaitsUpgrade,
            Predicate<String> hasConcerns,
            LongSupplier nanoTime) {
        this.self = self;
        this.namespaces = namespaces;
        this.isAlone = isAlone;
        this.awaitsUpgrade = awaitsUpgrade;
        this.hasConcerns = hasConcerns;
        this.nanoTime = nanoTime;
        this.countedNanos = nanoTime.getAsLong() - FRESH_NANOS;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        status.setOnlyNamespace(isAlone.getAsBoolean());
        for (String problem : problems()) {
            StatusPart.concern(
                    status,
                    ConcernKind.NAMESPACES,
                    problem,
                    "find which, and look at their status",
                    "quorate namespace list");
        }
    }

    private synchronized List<String> problems() {
        long now = nanoTime.getAsLong();
        if (now - countedNanos >= FRESH_NANOS) {
            countedNanos = now;
            problems = problemsOf(
                    namespaces.get().stream().filter(RunningQuorum::shouldServe).toList());
        }
        return problems;
    }

    /** Each node reports every outage, since the nodes of that namespace may all be down. */
    private List<String> problemsOf(List<NamespaceStatus> all) {
        Set<Long> stopped = Sets.union(
                ids(all, each -> each.getReplicasList().stream().noneMatch(ReplicaStatus::getUp)),
                lasting(ids(all, NamespaceConcerns::seemsStopped), stoppedSinceNanos, OUTAGE_NANOS));
        Set<Long> single =
                Sets.difference(ids(all, each -> !each.getWhyOneCopy().isEmpty()), stopped);
        Set<Long> missing = ids(all, this::lacksOwnReplica);
        Set<Long> lasting =
                Sets.difference(lasting(ids(all, this::isTroubled), troubledSinceNanos, TROUBLE_NANOS), missing);
        Set<Long> nearQuota =
                Sets.intersection(lasting, ids(all, each -> quotaUse(each).isNearlyFull()));
        Set<Long> troubled = Sets.difference(lasting, nearQuota);
        List<String> found = new ArrayList<>();
        if (!stopped.isEmpty()) {
            found.add(count(stopped) + " cannot serve");
        }
        // A rolling upgrade waits for a healthy status at each node, and only its end lets them
        // grow.
        if (!single.isEmpty() && !awaitsUpgrade.getAsBoolean()) {
            found.add("there is only one copy of " + count(single));
        }
        if (!missing.isEmpty()) {
            found.add("node " + self + " does not run its replica of " + count(missing));
        }
        if (!nearQuota.isEmpty()) {
            found.add("the quota of " + count(nearQuota) + " is used up, or nearly");
        }
        if (!troubled.isEmpty()) {
            found.add("node " + self + " has a problem in " + count(troubled));
        }
        return found;
    }

    static QuotaUse quotaUse(NamespaceStatus namespace) {
        return new QuotaUse(namespace.getBytes(), namespace.getEntry().getQuotaBytes());
    }

    private static String count(Set<Long> ids) {
        return ids.size() == 1 ? "a namespace" : ids.size() + " namespaces";
    }

    private static Set<Long> ids(List<NamespaceStatus> all, Predicate<NamespaceStatus> which) {
        return all.stream().filter(which).map(each -> each.getEntry().getId()).collect(Collectors.toSet());
    }

    /** Notes since when each namespace is among {@code ids}, and returns those that have been for long. */
    private Set<Long> lasting(Set<Long> ids, Map<Long, Long> sinceNanos, long nanosMin) {
        sinceNanos.keySet().retainAll(ids);
        ids.forEach(id -> sinceNanos.putIfAbsent(id, countedNanos));
        return Maps.filterValues(sinceNanos, since -> countedNanos - since >= nanosMin)
                .keySet();
    }

    /** The voters are known exactly only outside a move. */
    private static boolean seemsStopped(NamespaceStatus namespace) {
        return namespace.getLeader() == 0
                || (!namespace.getMoving() && !RunningQuorum.of(namespace).holds());
    }

    private boolean lacksOwnReplica(NamespaceStatus namespace) {
        return own(namespace)
                .anyMatch(replica -> replica.getCourse() == ReplicaStatus.Course.STAYING
                        && !replica.getState().getVotes());
    }

    private boolean isTroubled(NamespaceStatus namespace) {
        return own(namespace)
                .anyMatch(replica -> !replica.getState().getProblem().isEmpty()
                        || hasConcerns.test(namespace.getEntry().getName()));
    }

    private Stream<ReplicaStatus> own(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream().filter(replica -> replica.getNode() == self.value());
    }
}
