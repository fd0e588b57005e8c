package io.quorate.runtime.replica;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.HistoryStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.NodeStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.Providers;
import io.quorate.api.ReplacementStatus;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.TransportChangeStatus;
import io.quorate.api.TransportProvider;
import io.quorate.api.TransportStatus;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.node.GroupNode;
import io.quorate.runtime.node.NodeReplacement;
import io.quorate.runtime.node.ReplacementPlan;
import io.quorate.support.OpenParts;
import io.quorate.support.observe.Observed;
import io.quorate.support.observe.Observers;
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

/** The blocking calls of a {@link ReplicaNode}, and its open replicas, on a {@link GroupNode}. */
final class RunningNode extends ReplicaNode implements Observed {

    private static final long POLL_MILLIS = 5;
    private static final int RESTORES_MAX = 4;
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);

    private final Object closeLock = new Object();
    private final AtomicBoolean isReplacing = new AtomicBoolean();
    private final GroupNode node;
    private final NodeId self;
    private final TransportProvider transports;
    private final @Nullable String defaultEngine;
    private final RunningReplica.Configured configured;
    private final ElectionThreads elections;
    private final Observers observers;
    private final Optional<AdminPortProvider.Port> adminPort;
    private final Map<Integer, Open> open = new ConcurrentHashMap<>();

    /** The last opening of each group that {@link #replace} has begun. */
    private final Map<Integer, CompletableFuture<?>> openings = new ConcurrentHashMap<>();

    /** Held while one of the {@link #openings} restores its state, but not while it awaits a repair. */
    private final Semaphore restores = new Semaphore(RESTORES_MAX, true);

    /**
     * The members of the last group that was added. Many groups have the same members, so this avoids checking their
     * addresses again.
     */
    private volatile List<Member> lastChecked = List.of();

    /** The engine of groups that name none; null until it is first needed, since finding it searches the class path. */
    private volatile @Nullable String foundEngine;

    private volatile boolean isOpen = true;

    private record Open(RunningReplica replica, StateMachine state, OpenGroup group, OpenParts parts) {}

    RunningNode(
            GroupNode node,
            NodeId self,
            TransportProvider transports,
            @Nullable String defaultEngine,
            Optional<AdminPortProvider.Port> adminPort) {
        this.adminPort = adminPort;
        this.node = node;
        this.self = self;
        this.transports = transports;
        this.defaultEngine = defaultEngine;
        this.configured = new RunningReplica.Configured(null, transports.name());
        this.elections = ElectionThreads.ofNode(self);
        this.observers = new Observers(self.value(), Observers.NONE);
        node.timeSyncs(observers::onSync);
    }

    @Override
    public Observers observers() {
        return observers;
    }

    @Override
    public Replica add(int group, List<Member> members, StateMachine stateMachine) {
        String engine = foundEngine;
        if (engine == null) {
            engine = new ProviderChoice(defaultEngine, Map.of())
                    .of("engine", Providers.engines())
                    .provider()
                    .name();
            foundEngine = engine;
        }
        return add(group, members, stateMachine, engine, Map.of());
    }

    @Override
    public Replica add(
            int group, List<Member> members, StateMachine given, String engine, Map<String, String> settings) {
        StateMachine stateMachine = Proxies.resolve(given);
        List<Member> sorted = Membership.initial(members).members();
        if (!sorted.equals(lastChecked)) {
            ReplicaChoices.checkAddresses(self, sorted, transports);
            lastChecked = sorted;
        }
        return opened(group, stateMachine, () -> node.add(group, sorted, engine, settings, stateMachine));
    }

    @Override
    public Replica open(int group, StateMachine given) {
        StateMachine stateMachine = Proxies.resolve(given);
        return opened(group, stateMachine, () -> node.open(group, stateMachine));
    }

    @Override
    public Replica join(int group, List<Member> members, StateMachine given, Duration timeout) {
        StateMachine stateMachine = Proxies.resolve(given);
        long deadline = System.nanoTime() + timeout.toNanos();
        Open before = open.get(group);
        // If this node already stores a replica, open it before asking to join: the group may need
        // it for a quorum.
        Optional<Replica> opened = groups().contains(group)
                ? Optional.of(before == null ? open(group, stateMachine) : reopen(group, before, stateMachine))
                : Optional.empty();
        try {
            long position = await(
                    node.requestJoin(group, members),
                    Optional.of(timeout),
                    "no leader of group " + group + " has answered; check that it is among the given members");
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
            throw new ConsensusError.Invalid("group "
                            + group
                            + " is open with another state machine; pass that one, or close its replica first")
                    .asException();
        }
        before.replica.close();
        return open(group, stateMachine);
    }

    @Override
    public void changeMembers(int group, MembershipChange change, Duration timeout) {
        await(
                node.requestChange(group, change),
                Optional.of(timeout),
                "no leader of group " + group + " has confirmed the change");
    }

    private void awaitCatchUp(int group, Replica replica, long position, long deadline, Duration timeout) {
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

    @Override
    public ReplacementStatus replace(
            NodeId lost,
            Set<Integer> groups,
            IntFunction<? extends StateMachine> stateMachines,
            Duration timeout,
            Consumer<ReplacementStatus> progress) {
        return replace(lost, groups, stateMachines, group -> Map.of(), timeout, progress);
    }

    @Override
    public ReplacementStatus replace(
            NodeId lost,
            Set<Integer> groups,
            IntFunction<? extends StateMachine> stateMachines,
            IntFunction<Map<String, String>> settings,
            Duration timeout,
            Consumer<ReplacementStatus> progress) {
        ReplacementPlan plan = new ReplacementPlan(
                lost, Set.copyOf(groups), group -> beginOpen(group, stateMachines), settings, timeout);
        if (!isReplacing.compareAndSet(false, true)) {
            throw new ConsensusError.Invalid("another call of replace is running; wait for it").asException();
        }
        try (NodeReplacement replacement = node.replace(plan)) {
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
    private CompletableFuture<?> beginOpen(int group, IntFunction<? extends StateMachine> stateMachines) {
        CompletableFuture<?> opening = openings.get(group);
        if (opening == null || (opening.isDone() && !open.containsKey(group))) {
            StateMachine stateMachine = Proxies.resolve(stateMachines.apply(group));
            opening = CompletableFuture.runAsync(
                    () -> opened(group, stateMachine, () -> openInTurn(group, stateMachine)),
                    task -> new Thread(task, "node-" + self + "-open").start());
            openings.put(group, opening);
        }
        return opening;
    }

    private OpenGroup openInTurn(int group, StateMachine stateMachine) {
        restores.acquireUninterruptibly();
        try {
            return node.open(group, stateMachine);
        } finally {
            restores.release();
        }
    }

    private Replica opened(int number, StateMachine stateMachine, Supplier<OpenGroup> opening) {
        OpenGroup group = openRepaired(number, opening);
        OpenParts parts = new OpenParts();
        Open entry = new Open(new RunningReplica(group, stateMachine, configured, parts), stateMachine, group, parts);
        entry.replica.shareElectionThreads(elections);
        entry.replica.observers().becomePartOf(observers);
        parts.add(group);
        parts.add(() -> open.remove(number, entry));
        open.put(number, entry);
        adminPort.ifPresent(port -> port.onOpened(entry.replica));
        Group.of(entry.replica).calls().setStarting(false);
        return entry.replica;
    }

    private OpenGroup openRepaired(int number, Supplier<OpenGroup> opening) {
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
            return step.get(timeout.map(Duration::toNanos).orElse(Long.MAX_VALUE), TimeUnit.NANOSECONDS);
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
        return new ConsensusException(new ConsensusError.Timeout(timeout), new IllegalStateException(why));
    }

    private static ConsensusException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new ConsensusException(new ConsensusError.Closed(), e);
    }

    @Override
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

    @Override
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

    @Override
    public SortedSet<Integer> groups() {
        return node.groups();
    }

    @Override
    public boolean hasHosted(int group) {
        return node.hasHosted(group);
    }

    @Override
    public Optional<Replica> replica(int group) {
        return Optional.ofNullable(open.get(group)).map(Open::replica);
    }

    @Override
    public NodeStatus status() {
        return node.status();
    }

    @Override
    public HistoryStatus history() {
        return node.history();
    }

    @Override
    public TransportStatus transport() {
        return new TransportStatus(transports.name(), node.tls().isOn());
    }

    @Override
    public Optional<TransportChangeStatus> transportChange() {
        return node.transportChange();
    }

    @Override
    public List<PeerLink> links() {
        return node.links();
    }

    @Override
    public void awaitStop() throws InterruptedException {
        RunningReplica.awaitStop(node::failure, () -> isOpen);
    }

    @Override
    public void close() {
        // An election's callback may close the node too, so it is awaited outside the lock.
        OpenParts.closeAll(this::closeAll, () -> isOpen = false, elections::awaitEnd);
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
        awaitAll(all.stream()
                .filter(each -> !each.group.isAsleep())
                .map(each -> each.group.engine().handOver()));
        awaitAll(all.stream().map(each -> each.group.sessions().drain()));
    }

    private static void awaitAll(Stream<CompletionStage<?>> steps) {
        RunningReplica.awaitBriefly(CompletableFuture.allOf(
                steps.map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new)));
    }
}
