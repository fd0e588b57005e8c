package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Transport;
import io.quorate.runtime.repair.Repair;
import io.quorate.runtime.repair.RepairLink;
import io.quorate.runtime.repair.Scrubber;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repair of a node's shared storage: of its log before the node starts, and by a scrubber while
 * it runs.
 */
public final class SharedRepair {
    private static final Logger LOG = LoggerFactory.getLogger(SharedRepair.class);

    private static final Duration SCRUB_TICK = Duration.ofSeconds(2);

    private final SharedParts node;
    private final CatalogLogs logs;
    private final IntFunction<@Nullable HostedGroup> groups;
    private final Scrubber scrubber;

    SharedRepair(
            SharedParts node,
            IntFunction<@Nullable HostedGroup> groups,
            Consumer<ConsensusError> onFailure) {
        this.node = node;
        this.groups = groups;
        this.logs = new CatalogLogs(node.catalog().contents(), node.environment()::formatOf);
        this.scrubber =
                new Scrubber(
                        node.storage().files(),
                        logs,
                        log -> groupOf(log).map(HostedGroup::engine),
                        link(node.plan(), node.environment(), node.transport(), logs),
                        new Scrubber.Pace(
                                SCRUB_TICK,
                                node.plan()
                                        .storageSettings()
                                        .fraction(WalStorageProvider.SCRUB_SHARE)),
                        new ScrubbedNode(onFailure));
    }

    /**
     * Creates the repair of a damaged log, for a node that has not started. It finds the groups by
     * replaying the catalog (the log that lists the node's groups) from its {@linkplain
     * DamagedStorage#outlines outlines}, which exist even for damaged records.
     *
     * @param transport a transport that only the repair uses
     */
    public static Repair ofLog(
            DamagedStorage storage,
            ReplicaRuntime.NodePlan plan,
            NodeEnvironment environment,
            Transport transport) {
        CatalogContents catalog = new CatalogContents();
        storage.outlines(SharedStorage.CATALOG).forEach(catalog::apply);
        for (int group : new TreeSet<>(plan.removedGroups())) {
            StoredReplica removed = catalog.get(group);
            if (removed != null) {
                catalog.apply(CatalogContents.remove(group, removed.lineage()));
            }
        }
        CatalogLogs logs = new CatalogLogs(catalog, environment::formatOf);
        for (StoredReplica replica : catalog.all()) {
            for (String engine : replica.enginesByLog().values()) {
                if (environment.formatOf(engine).isEmpty()) {
                    throw storage.refusal(
                            "the engine '"
                                    + engine
                                    + "' of group "
                                    + replica.group()
                                    + " is missing, or cannot repair a log");
                }
            }
        }
        return new Repair(
                storage,
                Optional.of(logs),
                link(plan, environment, transport, logs),
                progress -> LOG.warn("node {} {}", plan.self().id(), progress));
    }

    private static RepairLink link(
            ReplicaRuntime.NodePlan plan,
            NodeEnvironment environment,
            Transport transport,
            CatalogLogs logs) {
        return new RepairLink(
                plan.cluster(),
                plan.self().id(),
                transport,
                environment.lanes().ownLanes("repair"),
                logs::tag);
    }

    void start() {
        scrubber.start();
    }

    private Optional<HostedGroup> groupOf(int log) {
        return Optional.ofNullable(groups.apply(CatalogLogs.groupOf(log)));
    }

    /**
     * Starts to replace a closed group's damaged snapshot with a peer's; see {@link
     * ReplicaRuntime.Node#repairSnapshot}.
     */
    Optional<CompletableFuture<Void>> repairSnapshot(StoredReplica replica) {
        for (int log : new TreeSet<>(replica.enginesByLog().keySet()).descendingSet()) {
            SnapshotStore store =
                    node.storage()
                            .storage()
                            .snapshots(logs.stored(log).orElse(SharedStorage.UNUSED));
            if (store.isDamaged()) {
                List<Member> members = new ArrayList<>(replica.founding().members());
                logs.format(log)
                        .ifPresent(
                                format ->
                                        format.memberships(List.of(), store.current())
                                                .forEach(
                                                        membership ->
                                                                members.addAll(
                                                                        membership.members())));
                return fetch(log, members);
            }
        }
        return Optional.empty();
    }

    private Optional<CompletableFuture<Void>> fetch(int log, List<Member> members) {
        node.peers().replaceMembers(List.of(), members);
        // Ask all peers: the group may have gained members that the snapshot does not list.
        List<NodeId> peers = node.peers().all().stream().map(PeerNode::id).toList();
        if (members.stream().allMatch(member -> member.id().equals(node.self()))
                || logs.format(log).isEmpty()) {
            node.peers().replaceMembers(members, List.of());
            return Optional.empty();
        }
        int group = CatalogLogs.groupOf(log);
        LOG.warn(
                "node {} asks its peers for a snapshot of group {}, since its own is damaged",
                node.self(),
                group);
        CompletableFuture<Void> fetched =
                scrubber.fetchSnapshot(
                        log,
                        peers,
                        progress ->
                                LOG.warn(
                                        "node {}, for group {}, {}", node.self(), group, progress));
        fetched.whenComplete((done, failure) -> node.peers().replaceMembers(members, List.of()));
        return Optional.of(fetched);
    }

    void close() {
        scrubber.close();
    }

    private final class ScrubbedNode implements Scrubber.Owner {
        private final Consumer<ConsensusError> onFailure;

        ScrubbedNode(Consumer<ConsensusError> onFailure) {
            this.onFailure = onFailure;
        }

        @Override
        public long scrubState() {
            return 0;
        }

        /** Never called: the scrubber of a shared storage uses {@link #proposeBlank(int)}. */
        @Override
        public void proposeBlank() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void proposeBlank(int log) {
            groupOf(log).ifPresent(HostedGroup::proposeBlank);
        }

        @Override
        public void withdraw(ConsensusError why) {
            onFailure.accept(why);
        }

        @Override
        public void repaired(String what) {
            LOG.warn("node {} is repaired: {}", node.self(), what);
        }

        @Override
        public void stop(ConsensusError why) {
            onFailure.accept(why);
        }
    }
}
