package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.EngineStatus;
import io.quorate.api.HistoryStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.api.TransportChangeStatus;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.StagedBackup;
import io.quorate.runtime.feed.FeedSpace;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.group.EventSummary;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.HostedReplica;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.host.thread.CallbackPool;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalFolder;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.runtime.support.FolderConcern;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node with many groups, on a given storage, transport and environment. It adds, opens and removes groups;
 * {@link NodeLoop} does the rest. Thread-safe.
 */
public final class GroupNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupNode.class);

    private final SharedParts node;
    private final GatedTransport gate;
    private final GroupEngineSettings settings;
    private final PendingRestores restores;
    private final NodeLoop loop;
    private final SharedRepair repair;
    private final Map<Integer, HostedGroup> open = new ConcurrentHashMap<>();

    /** The groups that are being added, opened, joined or removed. Guarded by this. */
    private final Set<Integer> changing = new HashSet<>();

    /** The numbers that {@link #add} accepts although this node has had them. */
    private final Set<Integer> reusable = ConcurrentHashMap.newKeySet();

    /** The last repair of each group, for which a caller may wait. */
    private final Map<Integer, CompletableFuture<Void>> repairs = new ConcurrentHashMap<>();

    private volatile @Nullable ConsensusError failure;

    /** Guarded by this. */
    private boolean isClosed;

    private GroupNode(NodePlan plan, NodeEnvironment environment, SharedStorage storage, GatedTransport transport) {
        this.gate = transport;
        Lanes control = environment.lanes().ownLanes("heartbeats");
        this.node = new SharedParts(
                plan,
                environment,
                storage,
                new GroupCatalog(storage, this::fail),
                transport,
                new PeerNodes(plan.cluster(), plan.self().id(), plan.nodes(), transport, control::nanoTime),
                new NodeBudget(plan.nodeLimits().requestBytesMax()),
                new GroupChanges(),
                control,
                new CallbackPool(),
                new EventSummary(plan.self().id(), control),
                SharedParts.backupsOf(plan),
                new FolderConcern(plan.self().id(), plan.folder()),
                new FeedSpace());
        this.settings = new GroupEngineSettings(environment.engines(), plan.engineSettings());
        this.restores = new PendingRestores(node);
        this.loop =
                new NodeLoop(node, open, restores, () -> plan.balancesLeaders() && !settings.hasPriority(), this::fail);
        this.repair = new SharedRepair(node, open::get, this::fail);
        gate.guard(gate::initialMembers, this::fail);
        gate.watchFailure(() -> failure != null);
    }

    /**
     * Starts a node, and its transport. From a successful start on, the node closes the storage, the transport and the
     * environment's lanes.
     *
     * @param transport presents the {@linkplain BootTokens token} of the storage's boot
     */
    public static GroupNode start(
            NodePlan plan, NodeEnvironment environment, SharedStorage storage, Transport transport) {
        GatedTransport gate =
                environment.gate(plan, HistoryStore.ofNode(plan.self().id(), storage.storage()), transport);
        try {
            return start(new GroupNode(plan, environment, storage, gate));
        } catch (RuntimeException | Error e) {
            gate.close();
            throw e;
        }
    }

    private static GroupNode start(GroupNode started) {
        try {
            new TreeSet<>(started.node.plan().removedGroups()).forEach(started::remove);
            started.loop.start();
            started.repair.start();
            started.gate.start();
            return started;
        } catch (RuntimeException | Error e) {
            started.node.control().close();
            started.repair.close();
            throw e;
        }
    }

    public OpenGroup add(
            int group, List<Member> members, String engine, Map<String, String> ofGroup, StateMachine state) {
        return changing(group, () -> {
            Founding founding = settings.founding(engine, ofGroup, members);
            requireUnremoved(group);
            restores.refresh(group);
            GroupFounding.store(group, founding, state.lastApplied(), node);
            reusable.remove(group);
            Engines engines = settings.engines().with(founding.engine(), founding.settings());
            if (state instanceof DurableStateMachine) {
                // Opening it writes to its database.
                node.catalog().awaitDurable();
            }
            return start(new HostedApplication(plan(group, state, engines)), node.catalog()::awaitDurable);
        });
    }

    private void requireUnremoved(int group) {
        // An operator who has restored a backup for the number wants a new group too.
        if (hasHosted(group)
                && !stores(group)
                && !reusable.contains(group)
                && !new StagedBackup(node.plan().folder(), group).exists()) {
            throw invalid(
                    "node %s has removed its replica of group %d, which may go on elsewhere, and adding it would bootstrap a second one; skip it if hasHosted says so, or join it. Only to use the number for a new, empty group, call destroy first"
                            .formatted(node.self(), group));
        }
    }

    private boolean stores(int group) {
        return node.catalog().contents().get(group) != null;
    }

    public OpenGroup open(int group, StateMachine state) {
        return changing(group, () -> start(new HostedApplication(plan(group, state, settings.engines()))));
    }

    /** Stores a new group whose only member is this node, without opening it. */
    void found(int group, String engine, Map<String, String> ofGroup) {

        changing(group, () -> {
            Founding founding =
                    settings.founding(engine, ofGroup, List.of(node.plan().self()));
            GroupFounding.store(group, founding, 0, node);
            // The caller's plan says that the group is new, so it waits for nothing.
            node.catalog().update(group, replica -> replica.havingMet(replica.lineage()));
            node.catalog().awaitDurable();
            return true;
        });
    }

    /** Gives a group that {@link #found} has stored a state to begin with. */
    void beginWith(int group, long position, JoinPoint.State state) {
        changing(group, () -> GroupRestore.write(group, position, state, settings, node));
    }

    /** Builds a group without sessions, which {@link #startPrepared} starts. */
    HostedGroup prepare(int group, StateMachine state, Bytes blank) {
        return changing(group, () -> new HostedServerGroup(plan(group, state, settings.engines()), blank));
    }

    void startPrepared(HostedGroup group) {
        changing(group.number(), () -> start(group));
    }

    private HostedGroup.Plan plan(int number, StateMachine state, Engines engines) {
        repair.requireNoGaps(number);
        GroupRestore.adopt(number, state, settings, node);
        StoredReplica stored = node.catalog().get(number);
        return new HostedGroup.Plan(stored, state, settings.of(stored.founding()), engines, node, gate, this::onClosed);
    }

    private <G extends HostedGroup> G start(G group) {
        return start(group, () -> {});
    }

    /**
     * @param awaitStored runs before the group is woken or gets a message, so that its recovery overlaps with a sync
     */
    private <G extends HostedGroup> G start(G group, Runnable awaitStored) {
        int number = group.number();
        group.start(awaitStored);
        HostedGroup earlier = open.put(number, group);
        Invariant.check(earlier == null, "group %d is open twice", number);
        node.changes().mark(number);
        ConsensusError why = failure;
        if (why != null) {
            group.fail(why);
            throw why.asException();
        }
        if (!group.tryBegin()) {
            loop.awaitVoters(group);
        }
        return group;
    }

    private void onClosed(HostedGroup group) {
        open.remove(group.number(), group);
        node.changes().mark(group.number());
    }

    /**
     * Starts to repair one damaged log or snapshot of a closed group from its peers, and returns the future of that
     * repair. Empty if nothing is damaged, or only the snapshot of a group without peers.
     */
    public Optional<CompletableFuture<Void>> repairSnapshot(int group) {
        return changing(group, () -> {
            failRepair(group, invalid("another thread is opening group " + group));
            Optional<CompletableFuture<Void>> started = Optional.ofNullable(
                            node.catalog().contents().get(group))
                    .filter(replica -> node.plan().storageSettings().bool(WalStorageProvider.REPAIR))
                    .flatMap(repair::repair);

            started.ifPresent(outcome -> repairs.put(group, outcome));
            return started;
        });
    }

    private void failRepair(int group, ConsensusException why) {
        CompletableFuture<Void> outcome = repairs.remove(group);
        if (outcome != null) {
            repair.abort(outcome, why);
        }
    }

    private void failRepairs(ConsensusError why) {
        repairs.values().forEach(outcome -> outcome.completeExceptionally(why.asException()));
    }

    /**
     * Asks to join a group, and completes when this node is a member and stores the group. The result is a position
     * that was decided by then, up to which the replica must catch up. Cancelling the result ends the attempt.
     */
    public CompletableFuture<Long> requestJoin(int group, List<Member> members) {
        return requestJoin(group, members, Map.of());
    }

    /** @param own this node's settings for a new replica, which override those of the group */
    CompletableFuture<Long> requestJoin(int group, List<Member> members, Map<String, String> own) {
        Member self = node.plan().self();
        Member learner = new Member(self.id(), self.address(), self.clientAddress(), Member.Role.LEARNER);
        StoredReplica replica = node.catalog().contents().get(group);
        requireUsable(group);
        node.peers().requireKnownAddresses(members);
        CompletableFuture<NodeMessage.Granted> granted = loop.askLeader(
                withPresent(group, members),
                NodeMessage.Granted.class,
                id -> new NodeMessage.Join(group, id, replica == null ? Lineage.NONE : replica.lineage(), learner));
        CompletableFuture<Long> stored = replica != null
                ? granted.thenApply(NodeMessage.Granted::position)
                : granted.thenApplyAsync(
                        joined -> changing(group, () -> store(group, joined, own)), node.control()::storage);
        stored.whenComplete((done, failed) -> granted.cancel(false));
        return loop.untilClosed(stored);
    }

    /** Asks the leader of a group for its members. This node need not store the group. */
    CompletableFuture<NodeMessage.Members> confirmMembers(int group, List<Member> nodes) {
        requireUsable(group);
        StoredReplica stored = node.catalog().contents().get(group);
        Lineage own = stored == null ? Lineage.NONE : stored.lineage();
        return loop.askLeader(nodes, NodeMessage.Members.class, id -> new NodeMessage.Ask(group, id, own));
    }

    /** Replaces the members, unless they have changed since they were confirmed. */
    CompletableFuture<?> changeMembers(int group, NodeMessage.Members before, List<Member> after) {
        requireUsable(group);
        MembershipChange change = new MembershipChange(before.members().version(), after);
        return loop.askLeader(
                before.members().members(),
                NodeMessage.Granted.class,
                id -> new NodeMessage.Change(group, id, before.lineage(), change));
    }

    /** Prepares {@link ReplicaNode#replace}. Only one replacement may be open at a time. */
    public NodeReplacement replace(ReplacementPlan plan) {
        plan.groups().forEach(this::requireUsable);
        if (plan.lost().equals(node.self())) {
            throw invalid("node " + node.self() + " cannot replace itself; start it with a new ID and an empty folder");
        }
        return new NodeReplacement(this, plan);
    }

    Optional<HostedGroup> openGroup(int group) {
        return Optional.ofNullable(open.get(group));
    }

    List<HostedGroup> openGroups() {
        return List.copyOf(open.values());
    }

    /** Why the whole node has stopped by itself. */
    public Optional<ConsensusError> failure() {
        return Optional.ofNullable(failure);
    }

    SharedParts parts() {
        return node;
    }

    /** Adds the members that an open replica knows: one of them may lead. */
    List<Member> withPresent(int group, List<Member> members) {
        List<Member> all = new ArrayList<>();
        HostedGroup replica = open.get(group);
        if (replica != null) {
            all.addAll(replica.engine().status().membership().members());
        }
        all.addAll(members);
        return all;
    }

    private long store(int group, NodeMessage.Granted joined, Map<String, String> own) {
        if (stores(group)) {
            throw invalid("group " + group + " was added while this node was joining it");
        }
        Founding given = joined.founding();
        Map<String, String> merged = new HashMap<>(given.settings());
        merged.putAll(own);
        Founding founding = settings.founding(given.engine(), merged, given.members());
        node.catalog().add(group, joined.lineage(), true, joined.position(), founding);
        reusable.remove(group);
        node.catalog().awaitDurable();
        return joined.position();
    }

    /**
     * Asks the group's leader to change the members, and completes when it has done so. Cancelling the result ends the
     * attempt.
     */
    public CompletableFuture<Void> requestChange(int group, MembershipChange change) {
        requireUsable(group);
        HostedGroup replica = open.get(group);
        if (replica == null) {
            throw invalid("group " + group + " is not open on this node; call this on one of its members");
        }
        node.peers().requireKnownAddresses(change.members());

        CompletableFuture<NodeMessage.Granted> granted = loop.askLeader(
                withPresent(group, change.members()),
                NodeMessage.Granted.class,
                id -> new NodeMessage.Change(group, id, replica.admission().lineage(), change));
        CompletableFuture<Void> changed = granted.thenRun(() -> {});
        changed.whenComplete((done, failed) -> granted.cancel(false));
        return changed;
    }

    /** The replica's own log cannot tell: a leader may send nothing more to a member that it removes. */
    public CompletableFuture<Void> requestRemoval(int group) {
        requireUsable(group);
        StoredReplica stored = node.catalog().contents().get(group);
        if (stored == null) {
            return CompletableFuture.allOf();
        }
        List<Member> nodes = new ArrayList<>(node.plan().nodes());
        nodes.addAll(stored.founding().members());
        CompletableFuture<NodeMessage.Members> confirmed = confirmMembers(group, withPresent(group, nodes));
        CompletableFuture<Void> allowed = confirmed.thenAccept(answer -> requireNoVoter(group, answer.members()));
        allowed.whenComplete((done, failed) -> confirmed.cancel(false));
        return allowed;
    }

    private void requireNoVoter(int group, Membership members) {
        if (members.voters().contains(node.self())) {
            throw invalid(
                    "node %s is a voter of group %d, which counts on its log; take it out of the members first. Only to end the whole group, call destroy on each member"
                            .formatted(node.self(), group));
        }
    }

    /** As {@link #remove}, and lets {@link #add} use the number again. */
    public void destroy(int group) {
        remove(group);
        reusable.add(group);
    }

    /** Deletes a closed replica. */
    public void remove(int group) {
        changing(group, () -> {
            failRepair(group, invalid("group " + group + " was removed"));
            // First, since nothing would delete the feed of a group that the catalog has forgotten.
            if (node.control().hasThreads()) {
                deleteFeed(group);
            }
            node.catalog().remove(group);
            restores.refresh(group);
            node.backups().ifPresent(scheduler -> scheduler.remove(group));
            return true;
        });
    }

    private void deleteFeed(int group) {
        Path folder = WalFolder.feedOf(node.plan().folder(), group);
        try {
            DurableFiles.deleteTree(folder);
        } catch (IOException e) {
            throw new ConsensusException(new ConsensusError.StorageFailed(folder + " cannot be deleted: " + e), e);
        }
    }

    /** Runs an operation on a group that is not open, and refuses it if another one is running on that group. */
    private <T> T changing(int group, Supplier<T> change) {
        synchronized (this) {
            requireUsable(group);
            if (open.containsKey(group) || !changing.add(group)) {
                throw invalid("group " + group + " is open, or another thread is opening or removing it");
            }
        }
        try {
            return change.get();
        } finally {
            synchronized (this) {
                changing.remove(group);
                notifyAll();
            }
        }
    }

    private void requireUsable(int group) {
        if (group < 0 || group > ReplicaNode.GROUP_MAX) {
            throw invalid("a group's number is from 0 to " + ReplicaNode.GROUP_MAX + ", not " + group);
        }
        requireRunning();
    }

    synchronized void requireRunning() {
        ConsensusError why = isClosed ? new ConsensusError.Closed() : failure;
        if (why != null) {
            throw why.asException();
        }
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }

    public SortedSet<Integer> groups() {
        return Collections.unmodifiableSortedSet(node.catalog().contents().all().stream()
                .map(StoredReplica::group)
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    public boolean hasHosted(int group) {
        return node.catalog().hasHad(group);
    }

    public NodeStatus status() {
        List<HostedGroup> groups = openGroups();
        List<EngineStatus> all =
                groups.stream().map(group -> group.engine().status()).toList();
        return new NodeStatus(
                node.catalog().contents().all().size(),
                all.size(),
                count(all, EngineStatus::leading),
                count(all, status -> status.leader().isEmpty()),
                count(groups, HostedGroup::isAsleep),
                count(all, status -> status.failure().isPresent()),
                node.budget().requests().usedBytes(),
                node.storage().logBytes(),
                node.storage().batches(),
                Optional.ofNullable(failure),
                count(groups, group -> group.host().isStalled()));
    }

    private static <T> int count(List<T> all, Predicate<T> which) {
        return (int) all.stream().filter(which).count();
    }

    /** As {@link io.quorate.api.Storage#timeSyncs}, for the log that all groups share. */
    public void timeSyncs(LongConsumer listener) {
        node.storage().storage().timeSyncs(listener);
    }

    public HistoryStatus history() {
        return gate.status();
    }

    public Optional<TransportChangeStatus> transportChange() {
        return gate.transportChange();
    }

    public TlsStatus tls() {
        return gate.tls();
    }

    public List<PeerLink> links() {
        return node.transport().links();
    }

    /** Whether all peers have recorded this boot, so that they would notice if the node lost its data. */
    public boolean isKnownToAllPeers() {
        return node.peers().all().stream().allMatch(PeerNode::knowsThisBoot);
    }

    /** Stops all groups, because the storage has failed, is damaged, or has lost data. May be called on any thread. */
    private void fail(ConsensusError why) {
        synchronized (this) {
            if (failure != null || isClosed) {
                return;
            }
            failure = why;
        }
        // The owner of a nested node has its own way out of a lost log.
        if (!(gate instanceof NestedTransport && why instanceof ConsensusError.Amnesia)) {
            LOG.error(
                    "node {} stops{}: {}{}",
                    node.self(),
                    why instanceof ConsensusError.Corrupt ? ", and a restart repairs what it can" : "",
                    why.message(),
                    why instanceof ConsensusError.Amnesia ? "; ReplicaNode.replace does both, for all groups" : "");
        }
        loop.stop();
        failRepairs(why);
        node.control().background(() -> List.copyOf(open.values()).forEach(group -> group.fail(why)));
    }

    @Override
    public void close() {
        if (!beginClose()) {
            return;
        }
        OpenParts.closeAll(
                loop::stop,
                node.control(),
                loop::close,
                this::closeGroups,
                node.events()::endPeriod,
                () -> node.backups().ifPresent(BackupScheduler::close),
                repair::close,
                node.transport(),
                node.storage(),
                node.environment().lanes(),
                node.callbacks());
    }

    private void closeGroups() {
        failRepairs(new ConsensusError.Closed());
        open.values().forEach(group -> group.host().replica().ifPresent(HostedReplica::beginClose));
        OpenParts.closeAll(open.values().stream()
                .<AutoCloseable>map(group -> group::closeAndWait)
                .toList());
    }

    /** Refuses further changes, and waits for those under way. Returns false if the node was already closed. */
    private synchronized boolean beginClose() {
        boolean wasOpen = !isClosed;
        isClosed = true;
        try {
            while (!changing.isEmpty()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return wasOpen;
    }
}
