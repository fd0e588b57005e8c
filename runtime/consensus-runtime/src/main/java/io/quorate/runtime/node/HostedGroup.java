package io.quorate.runtime.node;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.GroupBuilder;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.host.HostedReplica;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.OpenParts;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An open group on a node with many groups. It is the same {@link Group} as that of a replica on its own, but runs on
 * the node's shared storage, transport and threads.
 */
abstract sealed class HostedGroup permits HostedApplication, HostedServerGroup {

    private final int number;
    private final Founding founding;
    private final GroupCatalog catalog;
    private final PeerAdmission admission;
    private final GatedTransport gate;

    /** Whether the replica is new, and a quorum by itself. */
    private final boolean decidesAlone;

    private final SharedHost host;
    private final GroupStorage storage;
    private final GroupTransport transport;
    private final GroupBuilder builder;
    private final OpenParts parts = new OpenParts();
    private final AtomicReference<@Nullable Thread> closer = new AtomicReference<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean isClosed;
    private volatile boolean hasMessage;
    private volatile Function<NodeId, Optional<String>> joinerCheck = node -> Optional.empty();

    /**
     * The lanes that deliver messages to listeners that may block; created at the first such delivery. Guarded by this.
     */
    private @Nullable Lanes deliveries;

    /** What a replica is built from. */
    record Plan(
            StoredReplica stored,
            StateMachine state,
            Settings ofFirstEngine,
            Engines engines,
            SharedParts node,
            GatedTransport gate,
            Consumer<HostedGroup> onClosed) {}

    /**
     * Creates the replica's storage and transport, without starting them. A subclass then builds its group with
     * {@link #builder}, and calls {@link #adopt}.
     */
    HostedGroup(Plan plan) {
        StoredReplica stored = plan.stored();
        SharedParts node = plan.node();
        this.gate = plan.gate();
        this.number = stored.group();
        this.founding = stored.founding();
        this.catalog = node.catalog();

        this.admission = new PeerAdmission(
                stored,
                catalog,
                node.peers(),
                new GroupBootstrap.Policy(node.plan().founding(), gate::isUnchallenged));
        this.decidesAlone = !stored.hasMet()
                && GroupSettings.of(plan.engines().needed(founding.engine()), plan.ofFirstEngine())
                        .soleDecider(Membership.initial(founding.members()).voters())
                        .equals(Optional.of(node.self()));
        this.host = new SharedHost(number, node, admission);
        this.storage = new GroupStorage(number, node.storage(), catalog);
        this.transport = new GroupTransport(number, node.transport(), node.peers(), admission, new TransportOwner());
        EngineContext context = new EngineContext(
                node.plan().cluster(),
                number,
                0,
                node.self(),
                Membership.initial(founding.members()),
                transport,
                storage,
                plan.state(),
                node.plan().engineLimits(),
                plan.ofFirstEngine(),
                node.environment().random().getAsLong(),
                Optional.of(host));
        this.builder = GroupBuilder.of(context, founding.engine(), plan.engines());
        parts.add(() -> plan.onClosed().accept(this));
        parts.add(storage);
        parts.add(transport);
        parts.add(admission::close);
        parts.add(this::closeDeliveries);
    }

    final GroupBuilder builder() {
        return builder;
    }

    /** Connects the group to its node. {@code owner} closes it, before the other parts. */
    final void adopt(Group group, AutoCloseable owner) {
        group.addConcerns(() -> admission.concerns(group.engine().status()));
        group.addConcerns(gate::changeConcerns);
        group.engine().addListener(event -> transport.followMembers(gate::caller));
        parts.add(owner);
    }

    abstract Group group();

    abstract void startGroup();

    /** Proposes a command that changes nothing. */
    abstract CompletionStage<ProposalResult> proposeBlank();

    /** Fails the requests that wait, before the group is closed for a failure of its node. */
    abstract void failRequests(ConsensusError why);

    void checkJoiners(Function<NodeId, Optional<String>> check) {
        joinerCheck = check;
    }

    Optional<String> obstacleToJoin(NodeId node) {
        return joinerCheck.apply(node);
    }

    /** Recovers the replica, and then runs a task. If either fails, the group is closed. */
    void start(Runnable then) {
        try {
            startGroup();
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
                engine().campaign();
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

    GroupStorage storage() {
        return storage;
    }

    /** The space that the group's records take in the shared log. */
    long logBytes() {
        return storage.bytes();
    }

    public SwitchableEngine engine() {
        return group().switchable();
    }

    public GroupTransport transport() {
        return transport;
    }

    public boolean isAsleep() {
        return host.asleep().isPresent();
    }

    public boolean isJoining() {
        if (isClosed() || admission.isJoining(() -> engine().status().applied())) {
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
        failRequests(why);
        close();
    }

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

    /** Also waits if another thread is closing the group, since the node closes its storage next. */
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
            return engine().status();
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
            return engine().decided();
        }

        @Override
        public void onEngineMessage() {
            if (!hasMessage) {
                hasMessage = true;
            }
            host.runParked();
        }

        /**
         * Wakes the replica when its group sends a submitted command, its outcome, or a clock reading. A sleeping
         * replica would notice too late that its leader is down.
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
