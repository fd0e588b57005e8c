package io.quorate.api;

import io.quorate.support.ReservedGroups;
import io.quorate.runtime.replica.ProviderChoice;
import io.quorate.runtime.replica.ElectionThreads;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.OpenParts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node that hosts the {@link Replica}s of many groups, each with its own state machine, members
 * and engine, as in multi-Raft. They share one transport, one log and a fixed number of threads,
 * and an idle group sleeps: it is paused until something wakes it, such as a request or the failure
 * of its leader.
 *
 * <pre>{@code
 * List<Member> nodes = Member.voters("host1:7100", "host2:7100", "host3:7100");
 * try (ReplicaNode node =
 *         ReplicaNode.builder(NodeId.of(1), nodes, Path.of("/var/lib/shards"))
 *                 .transport("grpc", Map.of("insecure", "true")) // no TLS: trusted networks only
 *                 .start()) {
 *     boolean hasMovedAway = node.hasHosted(7) && !node.groups().contains(7);
 *     if (!hasMovedAway) {
 *         Replica shard = node.add(7, nodes, counter);
 *         Bytes result = shard.submit(Bytes.utf8("add 1")).toCompletableFuture().join();
 *     }
 * }
 * }</pre>
 *
 * <p>Any thread may call any method. The methods that add, open, join, change, replace, remove or
 * destroy are blocking. On failure they throw a {@link ConsensusException}; if its error is {@link
 * ConsensusError.Invalid}, nothing has changed.
 */
public final class ReplicaNode implements AutoCloseable {

    /** The highest number of a group. */
    public static final int GROUP_MAX = ReservedGroups.REPAIR - 1;

    private static final long POLL_MILLIS = 5;
    private static final int RESTORES_MAX = 4;
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);

    private final Object closeLock = new Object();
    private final AtomicBoolean isReplacing = new AtomicBoolean();
    private final ReplicaRuntime.Node node;
    private final NodeId self;
    private final TransportProvider transports;
    private final @Nullable String defaultEngine;
    private final ElectionThreads elections;
    private final Optional<AdminPortProvider.Port> adminPort;
    private final Map<Integer, Open> open = new ConcurrentHashMap<>();

    /** The last opening of each group that {@link #replace} has begun. */
    private final Map<Integer, CompletableFuture<?>> openings = new ConcurrentHashMap<>();

    /**
     * Held while one of the {@link #openings} restores its state, but not while it awaits a repair.
     */
    private final Semaphore restores = new Semaphore(RESTORES_MAX, true);

    /**
     * The members of the last group that was added. Many groups have the same members, so this
     * avoids checking their addresses again.
     */
    private volatile List<Member> lastChecked = List.of();

    /**
     * The engine of groups that name none; null until it is first needed, since finding it searches
     * the class path.
     */
    private volatile @Nullable String foundEngine;

    private record Open(
            Replica replica, StateMachine state, ReplicaRuntime.Group group, OpenParts parts) {}

    ReplicaNode(
            ReplicaRuntime.Node node,
            NodeId self,
            TransportProvider transports,
            @Nullable String defaultEngine,
            Optional<AdminPortProvider.Port> adminPort) {
        this.adminPort = adminPort;
        this.node = node;
        this.self = self;
        this.transports = transports;
        this.defaultEngine = defaultEngine;
        this.elections = ElectionThreads.ofNode(self);
    }

    /**
     * Creates a builder for a node.
     *
     * @param self this node's ID
     * @param nodes this node, and the other nodes that are known now. A group may also have members
     *     that are not in this list
     * @param folder the directory for its log, which nothing else may use; created if it is missing
     */
    public static ReplicaNodeBuilder builder(NodeId self, List<Member> nodes, Path folder) {
        return new ReplicaNodeBuilder(self, nodes, folder);
    }

    /**
     * As {@link #add(int, List, StateMachine, String, Map)}, with the engine of the node's builder,
     * or else the only one on the class path.
     */
    public Replica add(int group, List<Member> members, StateMachine stateMachine) {
        String engine = foundEngine;
        if (engine == null) {
            engine =
                    new ProviderChoice(defaultEngine, Map.of())
                            .of("engine", Providers.engines())
                            .provider()
                            .name();
            foundEngine = engine;
        }
        return add(group, members, stateMachine, engine, Map.of());
    }

    /**
     * Creates this node's replica of a new group, durably, and opens it. Call it on each member,
     * with the same members and engine. The group begins once all its voters have added it, or
     * {@link Replica#found} is called. If the node stores that group already, this opens it.
     *
     * <p>A number whose replica this node has {@linkplain #remove removed} is refused, since its
     * group goes on elsewhere; see {@link #hasHosted} and {@link #destroy}.
     *
     * @param group from 0 to {@link #GROUP_MAX}
     * @param members the members that the group begins with, including this node
     * @param engine the engine that a new group begins with; a stored group runs the one that its
     *     data name
     * @param settings the group's settings for that engine, which are stored with it, and override
     *     the node's. For a stored group they replace the stored ones, unless they are empty. Those
     *     of another engine than the group's first are not stored, and last until the replica
     *     closes
     */
    public Replica add(
            int group,
            List<Member> members,
            StateMachine stateMachine,
            String engine,
            Map<String, String> settings) {
        List<Member> sorted = Membership.initial(members).members();
        if (!sorted.equals(lastChecked)) {
            ReplicaBuilder.checkAddresses(self, sorted, transports);
            lastChecked = sorted;
        }
        return opened(
                group, stateMachine, () -> node.add(group, sorted, engine, settings, stateMachine));
    }

    /**
     * Opens one of the {@link #groups}, after a restart or after its replica was closed. If its log
     * or snapshot is damaged, this blocks until a peer has supplied what is lost, or the thread is
     * interrupted.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the group is open, or if
     *     its closed replica is still in a call of its state machine; with {@link
     *     ConsensusError.Corrupt} if it is damaged, and has no other member
     */
    public Replica open(int group, StateMachine stateMachine) {
        return opened(group, stateMachine, () -> node.open(group, stateMachine));
    }

    /**
     * Makes this node a learner of a group that runs on other nodes, and waits until it has caught
     * up. The group's leader can then make it a voter, with {@link #changeMembers}. After a timeout
     * or a crash, call this again, however far the move had come: a voter stays a voter.
     *
     * <p>The group may be open already, as after a restart. Given the state machine of the open
     * replica, this returns that replica. Given an empty one in memory, it closes the replica and
     * opens it with that one.
     *
     * @param members the group's present members; the leader must be among them
     * @throws ConsensusException with {@link ConsensusError.Timeout}, or with {@link
     *     ConsensusError.Invalid} if the group has this node as a voter, but the node does not
     *     store it
     */
    public Replica join(
            int group, List<Member> members, StateMachine stateMachine, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Open before = open.get(group);
        // If this node already stores a replica, open it before asking to join: the group may need
        // it for a quorum.
        Optional<Replica> opened =
                groups().contains(group)
                        ? Optional.of(
                                before == null
                                        ? open(group, stateMachine)
                                        : reopen(group, before, stateMachine))
                        : Optional.empty();
        try {
            long position =
                    await(
                            node.requestJoin(group, members),
                            Optional.of(timeout),
                            "no leader of group "
                                    + group
                                    + " has answered; check that it is among the given members");
            Replica replica = opened.orElseGet(() -> open(group, stateMachine));
            opened = Optional.of(replica);
            awaitCatchUp(group, replica, position, deadline, timeout);
            return replica;
        } catch (ConsensusException e) {
            if (before == null) {
                opened.ifPresent(Replica::close);
            }
            throw e;
        }
    }

    // The identity of the object matters, not its contents.
    @SuppressWarnings("ReferenceEquality")
    private Replica reopen(int group, Open before, StateMachine stateMachine) {
        if (before.state == stateMachine) {
            return before.replica;
        }
        // A state on disk may be the one that the open replica is changing.
        if (stateMachine instanceof DurableStateMachine || stateMachine.lastApplied() != 0) {
            throw new ConsensusError.Invalid(
                            "group "
                                    + group
                                    + " is open with another state machine; pass that one, or close its replica first")
                    .asException();
        }
        before.replica.close();
        return open(group, stateMachine);
    }

    /**
     * Changes the members of an open group, whichever node leads it. This node asks the leader to
     * call {@link ConsensusEngine#changeMembership}, and retries through elections. A node must
     * {@link #join} before it becomes a voter. A change that has taken effect succeeds when it is
     * repeated.
     *
     * @throws ConsensusException with {@link ConsensusError.Timeout} if the change may still take
     *     effect, with {@link ConsensusError.StaleMembership} if the members have changed since,
     *     possibly by a part of this change, or with {@link ConsensusError.Invalid} if the leader
     *     refuses it
     */
    public void changeMembers(int group, MembershipChange change, Duration timeout) {
        await(
                node.requestChange(group, change),
                Optional.of(timeout),
                "no leader of group " + group + " has confirmed the change");
    }

    private void awaitCatchUp(
            int group, Replica replica, long position, long deadline, Duration timeout) {
        while (true) {
            Open joining = open.get(group);
            if (joining == null) {
                throw new ConsensusError.Closed().asException();
            }
            if (!joining.group.isJoining() && replica.engine().status().applied() >= position) {
                return;
            }
            Optional<ConsensusError> failure = replica.failure();
            if (failure.isPresent()) {
                throw failure.get().asException();
            }
            if (System.nanoTime() - deadline > 0) {
                throw timedOut(timeout, replica.engine().explain());
            }
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * As {@link #replace(NodeId, Set, IntFunction, IntFunction, Duration, Consumer)}, without
     * settings of this node for single groups.
     */
    public ReplacementStatus replace(
            NodeId lost,
            Set<Integer> groups,
            IntFunction<? extends StateMachine> stateMachines,
            Duration timeout,
            Consumer<ReplacementStatus> progress) {
        return replace(lost, groups, stateMachines, group -> Map.of(), timeout, progress);
    }

    /**
     * Puts this node in the place of one that has lost its data, and returns when each group is
     * done or has failed. In each group, this node joins, catches up and becomes a voter or a
     * learner as the lost node was, and the lost node is removed. This node needs a new ID, and may
     * have the lost one's address.
     *
     * <p>A group that fails holds up no other, and is named in the result. After that, an interrupt
     * or a crash, call this again with the same groups: what is done already changes nothing. The
     * replicas stay open, also those of groups that have failed; see {@link #replica}. One that is
     * still being restored or repaired opens later. The three functions run on the calling thread.
     *
     * @param groups the groups of which the lost node was a member
     * @param stateMachines returns the state machine of a group that is about to be opened, which
     *     must be empty unless this node has had the group open before. It is not called for a
     *     group that is open
     * @param settings returns this node's own settings for a group's first engine, which are stored
     *     with a new replica. The peers supply all settings of the group but its {@code priority}
     * @param timeout how long a group may take from its turn on. It begins anew whenever another
     *     group is done, and must suffice to transfer or restore four states at once
     * @param progress receives the status after each change
     * @throws ConsensusException with {@link ConsensusError.Invalid} if {@code lost} is this node,
     *     or another call is running; with another error if this node has stopped
     */
    public ReplacementStatus replace(
            NodeId lost,
            Set<Integer> groups,
            IntFunction<? extends StateMachine> stateMachines,
            IntFunction<Map<String, String>> settings,
            Duration timeout,
            Consumer<ReplacementStatus> progress) {
        ReplicaRuntime.ReplacementPlan plan =
                new ReplicaRuntime.ReplacementPlan(
                        lost,
                        Set.copyOf(groups),
                        group -> beginOpen(group, stateMachines),
                        settings,
                        timeout);
        if (!isReplacing.compareAndSet(false, true)) {
            throw new ConsensusError.Invalid("another call of replace is running; wait for it")
                    .asException();
        }
        try (ReplicaRuntime.Replacement replacement = node.replace(plan)) {
            ReplacementStatus shown = null;
            while (shown == null || !shown.hasEnded()) {
                pause();
                ReplacementStatus status = replacement.poll();
                if (!status.equals(shown)) {
                    progress.accept(status);
                }
                shown = status;
            }
            return shown;
        } finally {
            isReplacing.set(false);
        }
    }

    /** A restore or a repair may take any time, and so outlast the call of {@link #replace}. */
    private CompletableFuture<?> beginOpen(
            int group, IntFunction<? extends StateMachine> stateMachines) {
        CompletableFuture<?> opening = openings.get(group);
        if (opening == null || (opening.isDone() && !open.containsKey(group))) {
            StateMachine stateMachine = stateMachines.apply(group);
            opening =
                    CompletableFuture.runAsync(
                            () ->
                                    opened(
                                            group,
                                            stateMachine,
                                            () -> openInTurn(group, stateMachine)),
                            task -> new Thread(task, "node-" + self + "-open").start());
            openings.put(group, opening);
        }
        return opening;
    }

    private ReplicaRuntime.Group openInTurn(int group, StateMachine stateMachine) {
        restores.acquireUninterruptibly();
        try {
            return node.open(group, stateMachine);
        } finally {
            restores.release();
        }
    }

    private Replica opened(
            int number, StateMachine stateMachine, Supplier<ReplicaRuntime.Group> opening) {
        ReplicaRuntime.Group group = openRepaired(number, opening);
        OpenParts parts = new OpenParts();
        Open entry = new Open(new Replica(group, stateMachine, parts), stateMachine, group, parts);
        entry.replica.shareElectionThreads(elections);
        parts.add(group);
        parts.add(() -> open.remove(number, entry));
        open.put(number, entry);
        adminPort.ifPresent(port -> port.onOpened(entry.replica));
        return entry.replica;
    }

    private ReplicaRuntime.Group openRepaired(int number, Supplier<ReplicaRuntime.Group> opening) {
        try {
            return opening.get();
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt)) {
                throw e;
            }
            await(node.repairSnapshot(number).orElseThrow(() -> e), Optional.empty(), "");
            return openRepaired(number, opening);
        }
    }

    private static <T> T await(CompletableFuture<T> step, Optional<Duration> timeout, String hint) {
        try {
            return step.get(
                    timeout.map(Duration::toNanos).orElse(Long.MAX_VALUE), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw timedOut(timeout.orElseThrow(), hint);
        } catch (ExecutionException e) {
            throw new ConsensusException(
                    e.getCause() instanceof ConsensusException known
                            ? known.error()
                            : new ConsensusError.StorageFailed(String.valueOf(e.getCause())),
                    e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            step.cancel(false);
        }
    }

    private static ConsensusException timedOut(Duration timeout, String why) {
        return new ConsensusException(
                new ConsensusError.Timeout(timeout), new IllegalStateException(why));
    }

    private static ConsensusException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new ConsensusException(new ConsensusError.Closed(), e);
    }

    /**
     * Deletes this node's replica of a group that goes on without it, once the group's leader has
     * confirmed that this node is no voter. It closes the replica if it is open, and deletes its
     * log and snapshots permanently. Does nothing if the node does not store the group. The caller
     * must delete any state that the state machine keeps on disk.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if this node is a voter, or
     *     with {@link ConsensusError.Timeout} if no leader answers within 30 s; nothing is deleted
     *     then
     */
    public void remove(int group) {
        await(
                node.requestRemoval(group),
                Optional.of(REMOVAL_TIMEOUT),
                "no leader of group "
                        + group
                        + " has confirmed that this node is no voter; start its members, or call destroy if the group has ended");
        closeReplica(group);
        node.remove(group);
    }

    /**
     * Deletes this node's replica of a group as {@link #remove} does, but without asking anyone,
     * even if it is a voter or holds the only copy. To end a group, call this on all its members.
     *
     * <p>Until this node closes, {@link #add} then accepts the number for a new, empty group. To
     * use the number after a restart, call this again.
     */
    public void destroy(int group) {
        closeReplica(group);
        node.destroy(group);
    }

    private void closeReplica(int group) {
        Open entry = open.get(group);
        if (entry != null) {
            entry.parts.close();
        }
    }

    /** The numbers of the groups that this node stores, whether they are open or not. */
    public SortedSet<Integer> groups() {
        return node.groups();
    }

    /**
     * Whether this node stores a group with this number, or ever has. If it has had the group and
     * no longer stores it, {@link #add} refuses the number.
     */
    public boolean hasHosted(int group) {
        return node.hasHosted(group);
    }

    /**
     * The replica of a group, if it is open. Closing it leaves the node and the group's data alone.
     */
    public Optional<Replica> replica(int group) {
        return Optional.ofNullable(open.get(group)).map(Open::replica);
    }

    /** Counts the groups by their state. This visits all of them. */
    public NodeStatus status() {
        return node.status();
    }

    /**
     * The history that this node shares with its peers, for all its groups. It has none until it
     * has met a peer.
     */
    public HistoryStatus history() {
        return node.history();
    }

    /** As {@link Replica#transportChange}, for this node and its peers. */
    public Optional<TransportChangeStatus> transportChange() {
        return node.transportChange();
    }

    /** The status of the links to all peers. */
    public List<PeerLink> links() {
        return node.links();
    }

    /**
     * Transfers leadership of the groups that this node leads and that are not asleep, gives
     * submitted commands a moment to complete, and closes all replicas, the transport and the log.
     * A second call only waits for the first. Failures and threads are treated as by {@link
     * Replica#close}.
     */
    @Override
    public void close() {
        // An election's callback may close the node too, so it is awaited outside the lock.
        OpenParts.closeAll(this::closeAll, elections::awaitEnd);
    }

    private void closeAll() {
        synchronized (closeLock) {
            List<Open> all = List.copyOf(open.values());
            OpenParts.closeAll(
                    () -> adminPort.ifPresent(AdminPortProvider.Port::close),
                    () -> finishWork(all),
                    node,
                    () -> OpenParts.closeAll(all.stream().map(Open::parts).toList()));
        }
    }

    private static void finishWork(List<Open> all) {
        awaitAll(
                all.stream()
                        .filter(each -> !each.group.isAsleep())
                        .map(each -> each.group.engine().handOver()));
        awaitAll(all.stream().map(each -> each.group.sessions().drain()));
    }

    private static void awaitAll(Stream<CompletionStage<?>> steps) {
        Replica.awaitBriefly(
                CompletableFuture.allOf(
                        steps.map(CompletionStage::toCompletableFuture)
                                .toArray(CompletableFuture<?>[]::new)));
    }
}
