package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.Callbacks;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReplicaRuntime;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.support.OpenParts;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.group.RemovalWatch;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.host.HostedReplica;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An open group on a node with many groups. It is the same {@link Group} as that of a replica on
 * its own, but runs on the node's shared storage, transport and threads.
 */
final class HostedGroup implements ReplicaRuntime.Group {
    /**
     * The state machine of a group.
     *
     * @param blank for one that does without the library's sessions, its command that changes
     *     nothing
     */
    record State(StateMachine machine, Optional<Bytes> blank) {}

    private final int number;
    private final Founding founding;
    private final GroupCatalog catalog;
    private final PeerAdmission admission;
    private final ReplicaRuntime.Gate gate;

    /** Whether the replica is new, and a quorum by itself. */
    private final boolean decidesAlone;

    private final SharedHost host;
    private final GroupStorage storage;
    private final GroupTransport transport;
    private final Group group;
    private final Optional<Bytes> blank;
    private final SwitchableEngine engine;
    private final OpenParts parts = new OpenParts();
    private final AtomicReference<@Nullable Thread> closer = new AtomicReference<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean isClosed;
    private volatile boolean hasMessage;
    private volatile Function<NodeId, Optional<String>> joinerCheck = node -> Optional.empty();

    /**
     * The lanes that deliver messages to listeners that may block; created at the first such
     * delivery. Guarded by this.
     */
    private @Nullable Lanes deliveries;

    /**
     * Creates the replica's components, such as its storage and transport, without starting them.
     */
    HostedGroup(
            StoredReplica stored,
            State state,
            Settings ofFirstEngine,
            Engines engines,
            SharedParts node,
            ReplicaRuntime.Gate gate,
            Consumer<HostedGroup> onClosed) {
        this.number = stored.group();
        this.founding = stored.founding();
        this.catalog = node.catalog();

        this.admission =
                new PeerAdmission(
                        stored,
                        catalog,
                        node.peers(),
                        new GroupBootstrap.Policy(node.plan().founding(), gate::isUnchallenged));
        this.gate = gate;
        this.decidesAlone =
                !stored.hasMet()
                        && GroupSettings.of(engines.needed(founding.engine()), ofFirstEngine)
                                .soleDecider(Membership.initial(founding.members()).voters())
                                .equals(Optional.of(node.self()));
        this.host = new SharedHost(number, node, admission);
        this.storage = new GroupStorage(number, node.storage(), catalog);
        this.transport =
                new GroupTransport(
                        number, node.transport(), node.peers(), admission, new TransportOwner());
        EngineContext context =
                new EngineContext(
                        node.plan().cluster(),
                        number,
                        0,
                        node.self(),
                        Membership.initial(founding.members()),
                        transport,
                        storage,
                        state.machine(),
                        node.plan().engineLimits(),
                        ofFirstEngine,
                        node.environment().random().getAsLong(),
                        Optional.of(host));
        GroupBuilder builder =
                GroupBuilder.of(context, founding.engine(), engines)
                        .clock(node.environment().wallMillis());
        this.blank = state.blank();
        this.group = (blank.isPresent() ? builder : forApplication(builder, node, gate)).build();
        this.engine = group.switchable();
        group.addConcerns(() -> admission.concerns(engine.status()));
        group.addConcerns(gate::changeConcerns);
        engine.addListener(event -> transport.followMembers(gate::caller));
        // The server has its own log and moves its own replicas, and a simulation needs neither.
        if (blank.isEmpty() && node.control().hasThreads()) {
            engine.addListener(node.events().newLog());
            group.addConcerns(node.folder()::concerns);
            host.setOnAwake(RemovalWatch.addTo(group, host::asleep)::resume);
        }
        parts.add(() -> onClosed.accept(this));
        parts.add(storage);
        parts.add(transport);
        parts.add(admission::close);
        parts.add(this::closeDeliveries);
        parts.add(group);
    }

    private GroupBuilder forApplication(
            GroupBuilder builder, SharedParts node, ReplicaRuntime.Gate gate) {
        // It also stands for the history of a node that has never met a peer.
        String incarnation = storage.incarnation().toString();
        return builder.sessions(node.plan().submitLimits())
                .digestInterval(node.plan().digestInterval())
                .callbackPool(node.callbacks())
                .backups(node.plan().folder())
                .scheduledBackups(node.backups(), () -> withLineage(incarnation))
                .history(() -> Optional.of(withLineage(gate.status().id().orElse(incarnation))))
                .historyIds(() -> historyIds(gate.historyIds(), incarnation))
                .clusterIds(() ->
                        Stream.concat(gate.historyIds().stream(), Stream.of(incarnation)).toList());
    }

    /** A founder may take another lineage until it has met its group. */
    private List<String> historyIds(List<String> ofNode, String incarnation) {
        if (!admission.hasMet()) {
            return List.of();
        }
        return Stream.concat(ofNode.stream(), Stream.of(incarnation))
                .map(this::withLineage)
                .toList();
    }

    /** An ID of the node, extended to tell this group from all its others, past and future. */
    private String withLineage(String id) {
        Lineage lineage = admission.lineage();
        return id
                + "-group-"
                + number
                + "-"
                + Long.toHexString(lineage.founders())
                + "-"
                + lineage.life();
    }

    void checkJoiners(Function<NodeId, Optional<String>> check) {
        joinerCheck = check;
    }

    Optional<String> obstacleToJoin(NodeId node) {
        return joinerCheck.apply(node);
    }

    /** Recovers the replica, and then runs a task. If either fails, the group is closed. */
    void start(Runnable then) {
        try {
            group.start();
            then.run();
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /** Lets a new replica begin its group if it may, and returns whether it need wait no longer. */
    boolean tryBegin() {
        if (!admission.hasBegun() && admission.bootstrap().isAllowed()) {
            try {
                admission.begin(decidesAlone);
            } catch (ConsensusException closedOrLogFailed) {
                return false;
            }
            // A request has woken the replica, and its first election has reached nobody.
            if (!isAsleep()) {
                engine.campaign();
            }
        }
        return admission.hasBegun();
    }

    int number() {
        return number;
    }

    Founding founding() {
        return founding;
    }

    PeerAdmission admission() {
        return admission;
    }

    SharedHost host() {
        return host;
    }

    /** The space that the group's records take in the shared log. */
    long logBytes() {
        return storage.bytes();
    }

    @Override
    public SwitchableEngine engine() {
        return engine;
    }

    @Override
    public ReplicaSessions sessions() {
        return group.sessions().orElseThrow();
    }

    /** Proposes a command that changes nothing. */
    CompletionStage<ProposalResult> proposeBlank() {
        return blank.isPresent() ? engine.propose(blank.get()) : sessions().proposeBlank();
    }

    Group group() {
        return group;
    }

    @Override
    public GroupTransport transport() {
        return transport;
    }

    @Override
    public Callbacks startCallbacks() {
        return group.startCallbacks();
    }

    @Override
    public GroupAdmin admin() {
        return group.admin();
    }

    @Override
    public List<Concern> concerns() {
        return group.concerns();
    }

    @Override
    public boolean isAsleep() {
        return host.asleep().isPresent();
    }

    @Override
    public boolean isJoining() {
        if (isClosed() || admission.isJoining(() -> engine.status().applied())) {
            return !isClosed();
        }
        // The caller may now make this replica a voter, so first wait until the catalog's record
        // that the replica has finished joining is durable.
        catalog.awaitDurable();
        return false;
    }

    /** Whether a peer's engine has sent a message since {@link #forgetMessages}. */
    boolean hasMessage() {
        return hasMessage;
    }

    void forgetMessages() {
        hasMessage = false;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Stops the replica, because its node has failed. */
    void fail(ConsensusError why) {
        if (blank.isPresent()) {
            group.stopFor(why);
        } else {
            sessions().fail(why);
        }
        close();
    }

    @Override
    public void close() {
        isClosed = true;
        if (closer.compareAndSet(null, Thread.currentThread())) {
            try {
                parts.close();
            } finally {
                closed.countDown();
            }
        }
    }

    /**
     * Also waits if another thread is closing the group, since the node closes its storage next.
     */
    void closeAndWait() {
        close();
        try {
            if (!Thread.currentThread().equals(closer.get())) {
                closed.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a delivery without the lock, which the threads of the transport need. */
    private void closeDeliveries() {
        Lanes created;
        synchronized (this) {
            created = deliveries;
        }
        if (created != null) {
            created.close();
        }
    }

    private final class TransportOwner implements GroupTransport.Owner {
        @Override
        public EngineStatus status() {
            return engine.status();
        }

        @Override
        public boolean holdsEngine() {
            return decidesAlone && !admission.hasBegun();
        }

        @Override
        public void found() {
            if (!admission.hasBegun()) {
                admission.bootstrap().request();
                gate.found();
                tryBegin();
            }
        }

        @Override
        public boolean isFounded() {
            return admission.hasMet();
        }

        @Override
        public Optional<Concern> whyNotFounded() {
            return admission.whyNotBegun();
        }

        @Override
        public long decided() {
            return engine.decided();
        }

        @Override
        public void onEngineMessage() {
            if (!hasMessage) {
                hasMessage = true;
            }
            host.runParked();
        }

        /**
         * Wakes the replica when its group sends a submitted command, its outcome, or a clock
         * reading. A sleeping replica would notice too late that its leader is down.
         */
        @Override
        public void onSubmit() {
            if (isAsleep()) {
                host.replica().ifPresent(HostedReplica::wake);
            }
        }

        @Override
        public void runBlocking(Runnable delivery) {
            synchronized (HostedGroup.this) {
                if (deliveries == null) {
                    deliveries = host.blockingLanes();
                }
                deliveries.loop(delivery);
            }
        }
    }
}
