package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Transport;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.repair.GapRepair;
import io.quorate.runtime.repair.LogGaps;
import io.quorate.runtime.repair.RepairLink;
import io.quorate.runtime.repair.Scrubber;
import io.quorate.runtime.storage.DamagedStorage;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repair of a node's shared storage. Before the node starts, {@link #confine} makes a damaged log readable again,
 * without any peer. Each group that has lost something is repaired when it is opened, so the others need not wait for
 * it. A scrubber finds damage while the node runs.
 */
public final class SharedRepair {
    private static final Logger LOG = LoggerFactory.getLogger(SharedRepair.class);

    private static final Duration SCRUB_TICK = Duration.ofSeconds(2);
    private static final Duration REMINDER_PERIOD = Duration.ofSeconds(20);

    private final SharedParts node;
    private final CatalogLogs logs;
    private final IntFunction<@Nullable HostedGroup> groups;
    private final Scrubber scrubber;

    SharedRepair(SharedParts node, IntFunction<@Nullable HostedGroup> groups, Consumer<ConsensusError> onFailure) {
        this.node = node;
        this.groups = groups;
        this.logs = new CatalogLogs(node.catalog().contents(), node.environment()::formatOf);
        this.scrubber = new Scrubber(
                node.storage().files(),
                logs,
                log -> groupOf(log).map(HostedGroup::engine),
                link(node.plan(), node.environment(), node.transport(), logs),
                new Scrubber.Pace(SCRUB_TICK, node.plan().storageSettings().fraction(WalStorageProvider.SCRUB_SHARE)),
                new ScrubbedNode(onFailure));
    }

    /**
     * Writes a damaged log again, for a node that has not started, and records the {@link LogGaps} of each group. The
     * catalog is replayed from its outlines, which exist even for damaged records.
     *
     * @param damage the error that prevented the node from starting
     */
    public static void confine(DamagedStorage storage, ConsensusError.Corrupt damage, NodeEnvironment environment)
            throws IOException {
        if (!storage.has(damage)) {
            throw damage.asException();
        }
        CatalogContents catalog = new CatalogContents();
        storage.outlines(SharedStorage.CATALOG).forEach(catalog::apply);
        CatalogLogs logs = new CatalogLogs(catalog, environment::formatOf);
        Map<Integer, DamagedStorage.Replacement> kept = new TreeMap<>();
        for (StoredReplica replica : catalog.all()) {
            for (int name : replica.enginesByLog().keySet()) {
                int stored = logs.stored(name).orElseThrow();
                LogGaps.find(storage, stored, catalog.gaps(name))
                        .ifPresent(gaps -> catalog.apply(CatalogContents.putGaps(name, gaps)));
                kept.put(stored, storage.remains(stored));
            }
        }
        logs.listings().forEach((log, records) -> kept.put(log, DamagedStorage.Replacement.of(records)));
        storage.replace(kept, logs::isKept);
    }

    private static RepairLink link(NodePlan plan, NodeEnvironment environment, Transport transport, CatalogLogs logs) {
        return new RepairLink(
                plan.cluster(), plan.self().id(), transport, environment.lanes().ownLanes("repair"), logs::tag);
    }

    void start() {
        node.catalog().contents().all().forEach(this::withholdIfDiverged);
        scrubber.start();
    }

    /** Such a group is never opened again, but its files stay until it is removed. */
    private void withholdIfDiverged(StoredReplica replica) {
        GroupStorage storage = new GroupStorage(replica.group(), node.storage(), node.catalog());
        if (DivergenceMark.in(storage, replica.group()).read().isPresent()) {
            replica.logs().keySet().forEach(log -> storage.snapshots(log).withholdUpTo(Long.MAX_VALUE));
        }
    }

    private Optional<HostedGroup> groupOf(int log) {
        return Optional.ofNullable(groups.apply(CatalogLogs.groupOf(log)));
    }

    /** Throws {@link ConsensusError.Corrupt} if no engine may run on a log of the group. */
    void requireNoGaps(int group) {
        if (logs.catalog().logWithGaps(group).isPresent()) {
            throw node.storage().corrupt("group " + group + " has lost records of its log");
        }
    }

    /** See {@link GroupNode#repairSnapshot}. */
    Optional<CompletableFuture<Void>> repair(StoredReplica replica) {
        return logs.catalog()
                .logWithGaps(replica.group())
                .map(log -> repairLog(replica, log))
                .or(() -> repairSnapshot(replica));
    }

    private CompletableFuture<Void> repairLog(StoredReplica replica, int log) {
        try {
            if (logs.format(log).isEmpty()) {
                throw node.storage()
                        .corrupt("the engine '%s' of group %d is missing, or cannot repair a log"
                                .formatted(replica.enginesByLog().get(log), replica.group()));
            }
            GapRepair repair = new GapRepair(node.storage(), logs, log);
            CompletableFuture<Void> fetched = repair.missing()
                    .map(missing -> fetchCommands(replica, repair, missing))
                    .orElseGet(CompletableFuture::allOf);
            CompletableFuture<Void> repaired = new CompletableFuture<>();
            fetched.thenRun(() -> finish(log, repair, repaired)).whenComplete((done, failure) -> {
                repair.close();
                if (failure == null) {
                    repaired.complete(null);
                } else {
                    repaired.completeExceptionally(failure);
                }
            });
            repaired.whenComplete((done, failure) -> fetched.cancel(false));
            return repaired;
        } catch (ConsensusException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<Void> fetchCommands(StoredReplica replica, GapRepair repair, String missing) {
        List<Member> members = new ArrayList<>(replica.founding().members());
        members.addAll(repair.members());
        return fetch(
                        replica.group(),
                        missing,
                        members,
                        (peers, progress) -> scrubber.fetchCommands(repair, peers, progress))
                .orElseThrow(() -> node.storage()
                        .corrupt("group %d lacks %s, and has no other member; salvage its data, and destroy it"
                                .formatted(replica.group(), missing)));
    }

    private synchronized void finish(int log, GapRepair repair, CompletableFuture<Void> outcome) {
        if (outcome.isDone()) {
            return;
        }
        try {
            node.catalog().closeGaps(log, logs.stored(log).orElseThrow(), repair.append());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        LOG.warn("node {} is repaired: the log of group {} is complete again", node.self(), CatalogLogs.groupOf(log));
    }

    /** Fails a repair. It writes nothing to its log once this returns. Blocks. */
    synchronized void abort(CompletableFuture<Void> outcome, ConsensusException why) {
        outcome.completeExceptionally(why);
    }

    private Optional<CompletableFuture<Void>> repairSnapshot(StoredReplica replica) {
        for (int log : new TreeSet<>(replica.enginesByLog().keySet()).descendingSet()) {
            SnapshotStore store =
                    node.storage().storage().snapshots(logs.stored(log).orElse(SharedStorage.UNUSED));
            if (store.isDamaged()) {
                List<Member> members = new ArrayList<>(replica.founding().members());
                logs.format(log)
                        .ifPresent(format -> format.memberships(List.of(), store.current())
                                .forEach(membership -> members.addAll(membership.members())));
                return logs.format(log)
                        .flatMap(format -> fetch(
                                replica.group(),
                                "a snapshot, since its own is damaged",
                                members,
                                (peers, progress) -> scrubber.fetchSnapshot(log, peers, progress)));
            }
        }
        return Optional.empty();
    }

    /** Empty if the group has no other member. */
    private Optional<CompletableFuture<Void>> fetch(
            int group,
            String missing,
            List<Member> members,
            BiFunction<List<NodeId>, Consumer<String>, CompletableFuture<Void>> search) {
        if (members.stream().allMatch(member -> member.id().equals(node.self()))) {
            return Optional.empty();
        }
        node.peers().replaceMembers(List.of(), members);
        Consumer<String> progress = text -> LOG.warn("node {}, for group {}, {}", node.self(), group, text);
        progress.accept("asks its peers for " + missing);
        // Ask all peers: the group may have gained members that its files do not list.
        CompletableFuture<Void> fetched =
                search.apply(node.peers().all().stream().map(PeerNode::id).toList(), progress);
        fetched.whenComplete((done, failure) -> node.peers().replaceMembers(members, List.of()));
        remindUntil(
                fetched,
                () -> progress.accept(
                        "still waits for "
                                + missing
                                + "; start its other members. If they serve, and have changed the engine since, this node must leave the members, remove the group, and join it again"));
        return Optional.of(fetched);
    }

    private void remindUntil(CompletableFuture<Void> end, Runnable reminder) {
        node.control().loopAfter(REMINDER_PERIOD.toNanos(), () -> {
            if (!end.isDone()) {
                reminder.run();
                remindUntil(end, reminder);
            }
        });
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
