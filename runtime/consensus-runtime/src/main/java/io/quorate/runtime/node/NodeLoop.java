package io.quorate.runtime.node;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.Election;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.NodeHandshake;
import io.quorate.runtime.support.OpenResults;
import io.quorate.runtime.support.PromptListener;
import io.quorate.support.Burst;
import io.quorate.support.ReservedGroups;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work that a node does once for all its groups: the handshake with its peers after a boot, heartbeats, waking
 * groups, balancing leaders, limiting the size of the log, and changes of members. It runs on the node's own loop lane.
 */
final class NodeLoop {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLoop.class);

    private static final int BUDGET_TICKS = 5;
    private static final int CLOCK_TICKS = 10;

    private final SharedParts node;
    private final Map<Integer, HostedGroup> groups;
    private final NodeHandshake handshake;
    private final OpeningPace opening = new OpeningPace();
    private final WakeWindow window = new WakeWindow();
    private final WakeScheduler wakes;
    private final LeaderBalancer balancer;
    private final LogBudget logBudget;
    private final PendingRestores restores;
    private final MemberRequests memberRequests;
    private final Rollcall rollcall;
    private final OpenResults results = new OpenResults();
    private final long boot;

    private volatile boolean isStopped;

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** @param groups the open groups, which other threads change */
    NodeLoop(
            SharedParts node,
            Map<Integer, HostedGroup> groups,
            PendingRestores restores,
            BooleanSupplier balances,
            Consumer<ConsensusError> onFailure) {
        this.node = node;
        this.groups = groups;
        this.restores = restores;
        this.boot = node.storage().storage().opening().getLeastSignificantBits();
        this.handshake = new NodeHandshake(
                new EngineContext(
                        node.plan().cluster(),
                        ReservedGroups.HOSTED_BOOTS,
                        0,
                        node.self(),
                        Membership.initial(List.of(
                                Member.voter(node.self(), node.plan().self().address()))),
                        node.transport(),
                        node.storage().storage(),
                        Election.emptyStateMachine(),
                        node.plan().engineLimits(),
                        node.plan().storageSettings(),
                        0),
                node.control(),
                onFailure);
        this.wakes = new WakeScheduler(node, groups, window, opening);
        this.balancer = new LeaderBalancer(node, groups, window, balances);
        this.logBudget = new LogBudget(node, groups::get);
        this.memberRequests = new MemberRequests(node, groups::get);
        this.rollcall = new Rollcall(node);
    }

    /**
     * Durably records this boot, for the {@link NodeHandshake} that detects a wiped or rolled-back storage, and starts
     * to listen and to tick. Call it before the transport is started.
     */
    void start() {
        handshake.begin(node.storage().batches());
        listen(
                ReservedGroups.HOSTED_BOOTS,
                (channel, envelope, presented) -> onLoop(() -> handshake.receive(envelope, presented)));
        listenToRecorded(ReservedGroups.HOSTED_NODES, (channel, envelope) -> onLoop(() -> receive(envelope)));
        listenToRecorded(ReservedGroups.HOSTED_ENGINES, this::route);
        listenToRecorded(ReservedGroups.HOSTED_SUBMIT, this::route);
        listenToRecorded(ReservedGroups.HOSTED_CALLS, this::route);
        listenToRecorded(ReservedGroups.HOSTED_BUNDLES, this::routeAll);
        onLoop(this::tick);
    }

    private void listenToRecorded(int reserved, EnvelopeListener listener) {
        listen(reserved, (channel, envelope, presented) -> {
            if (handshake.isRecordedBoot(envelope.from(), presented)) {
                listener.onEnvelope(channel, envelope);
            }
        });
    }

    private void listen(int reserved, PromptListener listener) {
        PromptListener checked = (channel, envelope, presented) -> {
            if (envelope.cluster().equals(node.plan().cluster())
                    && envelope.to().equals(node.self())
                    && !envelope.from().equals(node.self())) {
                PeerNode peer = node.peers().get(envelope.from());
                if (peer != null) {
                    peer.onContact();
                }
                listener.onEnvelope(channel, envelope, presented);
            }
        };
        node.transport()
                .listen(
                        reserved,
                        reserved == ReservedGroups.HOSTED_NODES
                                ? checked.withPeerDown(peer -> onLoop(() -> onPeerDown(peer)))
                                : checked);
    }

    /** Lets the groups that the peer has led elect: those that are awake now, the others as they are woken. */
    private void onPeerDown(NodeId id) {
        PeerNode peer = node.peers().get(id);
        long now = node.control().nanoTime();
        if (peer != null && peer.onDown(now)) {
            wakes.onPeersChanged(now);
        }
        groups.values().forEach(group -> group.transport().onPeerDown(id));
    }

    private void onLoop(Runnable task) {
        node.control().loop(() -> {
            if (!isStopped) {
                task.run();
            }
        });
    }

    /** Passes a message to its group, on a thread of the transport. */
    private void route(Channel channel, Envelope envelope) {
        GroupMessage message = GroupMessage.of(envelope);
        if (message != null) {
            route(channel, envelope, message);
        }
    }

    /** Passes on the messages of a bundle, which their groups then handle in one pass. */
    private void routeAll(Channel channel, Envelope bundle) {
        try {
            Burst.run(() -> Bundle.decode(bundle.payload(), message -> route(channel, bundle, message)));
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", bundle.from(), e.getMessage());
        }
    }

    private void route(Channel channel, Envelope outer, GroupMessage message) {
        int number = message.frame().group();
        HostedGroup group = groups.get(number);
        if (group == null) {
            warnIfClosed(number);
            return;
        }
        try {
            group.transport().deliver(channel, outer, message);
        } catch (RuntimeException e) {
            LOG.warn("group {} failed to process a message of node {}", number, outer.from(), e);
        }
    }

    private void warnIfClosed(int group) {
        // The owner of a nested node reports the replicas that it cannot open.
        if (opening.isDone()
                && !(node.transport() instanceof NestedTransport)
                && node.catalog().contents().get(group) != null
                && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "node {} gets messages for group {}, which it stores but has not opened; call open for each of its groups after a start",
                    node.self(),
                    group);
        }
    }

    /**
     * Sends a request to {@code members} until the result is completed or cancelled; see {@link MemberRequests#send}.
     * May be called on any thread.
     */
    <R extends NodeMessage> CompletableFuture<R> askLeader(
            List<Member> members, Class<R> response, LongFunction<NodeMessage> request) {
        CompletableFuture<R> outcome = untilClosed(new CompletableFuture<>());
        onLoop(() -> memberRequests.send(members, request, response, outcome));
        return outcome;
    }

    /** Lets an open replica that has not met its group begin, once it may. Any thread may call it. */
    void awaitVoters(HostedGroup group) {
        onLoop(() -> rollcall.onOpened(group));
    }

    /** Returns {@code result}, which fails if the node is closed first. */
    <T> CompletableFuture<T> untilClosed(CompletableFuture<T> result) {
        return results.add(result);
    }

    private void receive(Envelope envelope) {
        NodeMessage message;
        try {
            message = NodeMessage.decode(envelope.kind(), envelope.payload());
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", envelope.from(), e.getMessage());
            return;
        }
        PeerNode peer = node.peers().get(envelope.from());
        if (message instanceof NodeMessage.Heartbeat heartbeat && peer != null) {
            onHeartbeat(peer, heartbeat, envelope.generation());
        }
        if (message instanceof NodeMessage.Clock clock && peer != null) {
            peer.onClock(clock.millis(), node.control().nanoTime());
        }
        if (message instanceof NodeMessage.Restoring restoring && peer != null) {
            peer.onRestoring(restoring.groups());
        }
        if (message instanceof NodeMessage.Added added) {
            rollcall.receive(envelope.from(), added);
        }
        if (peer == null) {
            // A node that remembers an earlier boot of this one would drop the answer.
            handshake.introduceTo(envelope.from());
        }
        memberRequests.receive(envelope.from(), message);
    }

    private void onHeartbeat(PeerNode peer, NodeMessage.Heartbeat heartbeat, int version) {
        long now = node.control().nanoTime();
        if (peer.onHeartbeat(heartbeat, version, now)) {
            wakes.onPeersChanged(now);
        }
        for (int number : heartbeat.released()) {
            HostedGroup group = groups.get(number);
            if (group != null) {
                group.host().onReleased(peer.id(), now);
            }
        }
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        node.control().loopAfter(node.tickNanos(), this::tick);
        long now = node.control().nanoTime();
        opening.onTick(groups.size());
        restores.announce();
        greetPeers(now);
        memberRequests.onTick();
        rollcall.onTick();

        window.onTick();
        balancer.onTick(wakes.isBusy() || opening.isRapid(), now);
        wakes.onTick(now);
        if (node.peers().ticks() % BUDGET_TICKS == 0) {
            logBudget.check();
        }
        node.peers().onTick();
    }

    private void greetPeers(long now) {
        List<PeerNode> peers = node.peers().all();
        // Heartbeats take the channels in turn, so that large messages on one do not hide this
        // node.
        Channel channel = node.peers().ticks() % 2 == 0 ? Channel.MESSAGES : Channel.BULK;
        handshake.onTick(
                peers.stream().map(PeerNode::id).toList(), node.storage().batches());
        for (PeerNode peer : peers) {
            if (peer.onTick(handshake.isKnownTo(peer.id()), now)) {
                wakes.onPeersChanged(now);
            }
            node.send(
                    channel,
                    peer.id(),
                    new NodeMessage.Heartbeat(boot, balancer.leading(), balancer.lagging(), peer.takeReleased()));
            if (node.peers().ticks() % CLOCK_TICKS == 0) {
                node.send(
                        peer.id(),
                        new NodeMessage.Clock(node.environment().wallMillis().getAsLong()));
            }
        }
    }

    /**
     * Stops sending heartbeats, so that the peers take over as leaders of this node's groups. May be called on any
     * thread.
     */
    void stop() {
        isStopped = true;
    }

    /** Fails the pending requests to other members. Call it after the lanes are closed. */
    void close() {
        results.failAll(new ConsensusError.Closed());
    }
}
