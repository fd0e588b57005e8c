package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.apply.GuardedStateMachine;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.LivenessProbes;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.host.loop.EffectBatch;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.host.loop.NodeContact;
import io.quorate.runtime.host.loop.Sleep;
import io.quorate.runtime.host.loop.Ticks;
import io.quorate.runtime.host.request.OpenRequests;
import io.quorate.runtime.host.snapshot.Snapshots;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.QuorumRule;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Puts an idle replica to sleep, and wakes it. A sleeping core gets no ticks, so it sends no heartbeats and starts no
 * election; to the protocol, its node is merely paused. The heartbeats between the nodes stand in for those of the
 * group.
 *
 * <p>A leader goes to sleep when its followers have caught up, and asks them to do the same. A replica without a leader
 * goes to sleep when its elections keep failing. Any request or message of the core wakes a replica.
 *
 * <p>Invariant: a core never gets more ticks than have passed, so its lease promises last at least as long as without
 * sleep.
 *
 * <p>Used on the loop lane, except for the methods of {@link HostedReplica}.
 *
 * @param <M> the core's messages
 */
final class GroupSleep<M> implements Sleep, HostedReplica {

    /**
     * A replica without a leader stays awake for this many election timeouts, trying to elect one, before it may sleep.
     */
    private static final int LEADERLESS_TIMEOUTS = 4;

    private static final int ROUND_BYTES = 2 * Long.BYTES;

    /**
     * The parts of the replica that sleep depends on.
     *
     * @param status the core's status as of the last batch that has changed its role or its leader
     */
    record Parts<M>(
            ProtocolCore<M> core,
            Supplier<CoreStatus> status,
            Loop<M> loop,
            EffectBatch<M> effects,
            Ticks ticks,
            FastForward<M> fastForward,
            Outbox<M> outbox,
            LivenessProbes<M> probes,
            OpenRequests<M> requests,
            Snapshots<M> snapshots,
            StallWatch<M> stalls,
            GuardedStateMachine state) {}

    private enum Cause {
        REQUEST,
        MESSAGE,
        PEER,
        ELECTION
    }

    private final EngineContext context;
    private final GroupHost host;
    private final Lanes clock;
    private final long tickNanos;
    private final Parts<M> parts;
    private final ProtocolCore<M> core;
    private final SleptTime slept;
    private final TickSkipping<M> skipping;
    private volatile Optional<Asleep> asleep = Optional.empty();

    /**
     * The ticks since the replica woke. The next two fields count the ticks since its last request and since its last
     * message, respectively.
     */
    private long awakeTicks;

    private long idleTicks;
    private long silentTicks;

    /** Whether the current batch of inputs had a tick. Only such a batch can put the replica to sleep. */
    private boolean hasTicked;

    private boolean hasSent;

    /** Whether the core has shown that it can skip ticks as a leader, which its settings decide. */
    private boolean skipsAsLeader;

    /** Whether the core of a sleeping leader got a message in this batch. */
    private boolean hasSteppedAsleep;

    /**
     * This replica's status, while it leads. Its peers must be notified when it stops leading; see
     * {@link GroupHost#releaseFollowers}.
     */
    private @Nullable CoreStatus leading;

    private Optional<NodeId> knownLeader = Optional.empty();

    private GroupSleep(EngineContext context, GroupHost host, Lanes clock, long tickNanos, Parts<M> parts) {
        this.context = context;
        this.host = host;
        this.clock = clock;
        this.tickNanos = tickNanos;
        this.parts = parts;
        this.core = parts.core;
        this.slept = new SleptTime(tickNanos);
        this.skipping = new TickSkipping<>(context.self(), host, clock, tickNanos, parts);
    }

    /**
     * Creates the sleep policy of a replica. A replica sleeps only on a node with many groups, and only if its core
     * allows it.
     */
    static <M> Sleep of(EngineContext context, Lanes clock, long tickNanos, Parts<M> parts) {
        return GroupHost.of(context)
                .filter(host -> parts.core.electionTicks() > 0)
                .<Sleep>map(host -> new GroupSleep<>(context, host, clock, tickNanos, parts))
                .orElse(NEVER);
    }

    /** Registers the replica with its node, which may have it start asleep. Called once the core has started. */
    @Override
    public void begin() {
        if (host.attach(context.generation(), this)) {
            fallAsleep(Optional.empty(), List.of(), false);
        }
    }

    // ---- for the node ----

    @Override
    public Optional<Asleep> asleep() {
        return asleep;
    }

    @Override
    public boolean isAsleep() {
        return asleep.isPresent();
    }

    @Override
    public void wake() {
        parts.loop.onLoop(this::onRequest);
    }

    @Override
    public void wakeToElect() {
        parts.loop.onLoop(() -> wakeFor(Cause.ELECTION));
    }

    @Override
    public CompletionStage<?> compact() {
        CompletableFuture<Long> taken = new CompletableFuture<>();
        parts.loop.onLoop(() -> parts.snapshots.takeUnlessFailing(taken));
        return taken.thenRun(() -> parts.loop.onLoop(() -> core.dropTail(parts.effects)));
    }

    @Override
    public boolean isStalled() {
        return parts.stalls.isStalled();
    }

    @Override
    public void beginClose() {
        parts.snapshots.stop();
        parts.state.beginClose();
    }

    // ---- waking ----

    /** Wakes the replica if it sleeps. Called before the core gets a request. */
    @Override
    public void onRequest() {
        wakeFor(Cause.REQUEST);
        skipping.onRequest();
        idleTicks = 0;
    }

    /**
     * Called before the core gets a message. Wakes a sleeping replica, unless it leads; for a leader,
     * {@link #onEffects} decides that later.
     */
    @Override
    public void onMessage(NodeId from) {
        if (sleepsAsLeader()) {
            hasSteppedAsleep = true;
        } else {
            wakeFor(Cause.MESSAGE);
        }
        skipping.onMessage(from);
        silentTicks = 0;
    }

    /**
     * Called before the effects of a batch are executed. Wakes a sleeping leader that got a message in this batch,
     * unless the message has changed nothing. A late response to the leader's last heartbeat is such a message.
     */
    @Override
    public void onEffects() {
        hasSent = !parts.effects.outgoing.isEmpty();
        skipping.onEffects();
        if (hasSteppedAsleep) {
            hasSteppedAsleep = false;
            if (hasSent || !core.status().leading() || !isIdle()) {
                wakeFor(Cause.MESSAGE);
            }
        }
    }

    private boolean sleepsAsLeader() {
        return asleep.isPresent() && asleep.get().leader().equals(Optional.of(context.self()));
    }

    /** Gives the core those of the due ticks that it does not skip. */
    @Override
    public void onTicks(long count, Runnable tick) {
        idleTicks += count;
        long given = skipping.deliver(count, idleTicks < skipping.ticksMax(), tick);
        awakeTicks += given;
        silentTicks += given;
        hasTicked = true;
    }

    /** How many upcoming ticks the core is expected to skip, and so need no timer. */
    @Override
    public long quietTicks() {
        return skipping.isSkipping() && core.maySkipTicks() ? skipping.quietTicks() : 0;
    }

    @Override
    public NodeContact contactWith(NodeId peer) {
        if (!host.isAlive(peer)) {
            return NodeContact.DOWN;
        }
        return skipping.isPossible() && host.vouchesFor(peer, clock.nanoTime())
                ? NodeContact.STEADY
                : NodeContact.UNKNOWN;
    }

    private void wakeFor(Cause cause) {
        if (asleep.isEmpty()) {
            return;
        }
        Asleep state = asleep.get();
        asleep = Optional.empty();
        slept.onAwake(state.sinceNanos(), clock.nanoTime());
        awakeTicks = 0;
        idleTicks = 0;
        silentTicks = 0;
        skipping.restart();
        parts.ticks.begin();
        host.onAwake();
        if (state.leader().equals(Optional.of(context.self()))) {
            if (cause != Cause.REQUEST) {
                skipping.awaitHeartbeat();
            }
            return;
        }
        CoreStatus status = core.status();
        long missedTicks = leaderSilentTicks(state);
        catchUp(
                status,
                Math.min(missedTicks, (clock.nanoTime() - state.sinceNanos()) / tickNanos),
                missedTicks >= core.electionTicks() && elects(cause, status));
        if (cause == Cause.REQUEST || cause == Cause.ELECTION) {
            (missedTicks < core.electionTicks() ? state.leader().stream().toList() : peersOf(status))
                    .forEach(peer -> send(peer, HostMessages.WAKE, Bytes.EMPTY));
        }
    }

    private long leaderSilentTicks(Asleep state) {
        return state.leader()
                        .map(leader -> host.silentNanos(leader, state.sinceNanos()))
                        .orElse(Long.MAX_VALUE)
                / tickNanos;
    }

    /**
     * Whether this replica starts an election as it wakes. Only one node should, to avoid a split election; if a
     * message woke the replica, its sender may have started one already.
     */
    private boolean elects(Cause cause, CoreStatus status) {
        return cause == Cause.ELECTION
                || (cause != Cause.MESSAGE
                        && host.isPreferred(status.membership().voters()));
    }

    /**
     * Delivers the ticks that the core missed while it slept without a live leader: enough to start an election if
     * {@code elects}. Otherwise it delivers just enough for the core to regard its leader as gone, and so to support
     * another node's election.
     */
    private void catchUp(CoreStatus status, long ticks, boolean elects) {
        if (elects) {
            parts.fastForward.toElection(host.isNew() ? FastForward.TICKS_MAX : ticks);
        } else {
            long counted =
                    status.leader().map(leader -> sinceContact(status, leader)).orElse(0L);
            parts.fastForward.toElection(Math.min(ticks, core.electionTicks() - counted));
        }
    }

    /**
     * Adjusts a read's mode for a recent sleep, during which the core got no ticks. A lease read becomes linearizable,
     * because the lease has expired. A stale read gets a tighter bound, because the core underestimates the time since
     * it last heard from its peers.
     */
    @Override
    public ReadMode adjust(ReadMode mode) {
        if (mode instanceof ReadMode.Stale stale) {
            ReadMode tightened = slept.tighten(stale, awakeTicks);
            return tightened instanceof ReadMode.Stale rest ? skipping.tighten(rest) : tightened;
        }
        return mode instanceof ReadMode.Lease && awakeTicks < core.electionTicks() ? ReadMode.LINEARIZABLE : mode;
    }

    // ---- going to sleep ----

    /**
     * Puts the replica to sleep if it has been idle for long enough and may sleep. Called after the effects of a batch
     * are executed.
     */
    @Override
    public void endBatch() {
        followLeader(parts.status.get());
        skipsAsLeader = skipsAsLeader || (leading != null && core.maySkipTicks());
        if (!hasTicked) {
            return;
        }
        hasTicked = false;
        boolean mayBeHopeless = idleTicks >= (long) LEADERLESS_TIMEOUTS * core.electionTicks();
        if (isAsleep()
                || (leading == null && !mayBeHopeless)
                || staysAwake()
                || idleTicks < core.idleTicksBeforeSleep()
                || !isIdle()) {
            return;
        }
        CoreStatus status = core.status();
        if (status.leading() && hasSent) {
            // This batch may have sent a heartbeat, which would wake a follower again if it arrived
            // after the request to sleep. So postpone the decision to the next batch, such as the
            // one that handles the heartbeat's response.
            hasTicked = true;
        } else if (status.leading() && areFollowersReady(status)) {
            List<NodeId> followers = peersOf(status);
            fallAsleep(status.leader(), followers, true);
            followers.forEach(peer -> send(peer, HostMessages.SLEEP, round(status)));
        } else if (isHopeless(status)) {
            fallAsleep(Optional.empty(), List.of(), false);
        }
    }

    /** A leader that can skip its ticks waits longer for a request, since that costs little. */
    private boolean staysAwake() {
        if (leading == null || !skipsAsLeader || idleTicks >= skipping.ticksMax()) {
            return false;
        }
        for (EngineStatus.Peer peer : leading.peers()) {
            if (contactWith(peer.id()) == NodeContact.UNKNOWN) {
                return false;
            }
        }
        return skipping.isPossible();
    }

    private boolean isIdle() {
        return parts.requests.isEmpty() && parts.snapshots.isIdle() && core.idleTicksBeforeSleep() != Long.MAX_VALUE;
    }

    /**
     * Whether a quorum has answered recently, and every peer that has answered recently has the log up to the last
     * decided position.
     */
    private boolean areFollowersReady(CoreStatus status) {
        Set<NodeId> ready = new TreeSet<>(Set.of(context.self()));
        for (EngineStatus.Peer peer : status.peers()) {
            if (hasRecentContact(status, peer.id())) {
                if (peer.matched() < status.decided()) {
                    return false;
                }
                ready.add(peer.id());
            }
        }
        return ready.size() > status.peers().size() || quorum(status).canDecide(ready);
    }

    /** Whether a peer's last message came after the replica woke, and within an election timeout. */
    private boolean hasRecentContact(CoreStatus status, NodeId peer) {
        long ticks = sinceContact(status, peer);
        return ticks >= 0 && ticks < Math.min(awakeTicks, core.electionTicks());
    }

    /** The ticks since the last contact with a node; -1 if there was none. */
    static long sinceContact(CoreStatus status, NodeId node) {
        for (EngineStatus.Peer peer : status.peers()) {
            if (peer.id().equals(node)) {
                return peer.sinceContactMillis();
            }
        }
        return -1;
    }

    /**
     * Whether an election cannot succeed now: the replica has had no leader for a long time, and no peer answers or too
     * few voters are up.
     */
    private boolean isHopeless(CoreStatus status) {
        long timeoutTicks = (long) LEADERLESS_TIMEOUTS * core.electionTicks();
        if (status.leading()
                || idleTicks < timeoutTicks
                || status.leader()
                        .filter(leader -> hasRecentContact(status, leader))
                        .isPresent()) {
            return false;
        }
        return silentTicks >= timeoutTicks
                || !quorum(status)
                        .canElect(status.membership().voters().stream()
                                .filter(host::isAlive)
                                .collect(Collectors.toSet()));
    }

    private QuorumRule quorum(CoreStatus status) {
        return QuorumRule.orMajority(core.quorum(), status.membership().voters());
    }

    private void fallAsleep(Optional<NodeId> leader, List<NodeId> unconfirmed, boolean hasContact) {
        parts.ticks.suspend();
        core.dropCache();
        slept.onAsleep(hasContact);
        asleep = Optional.of(new Asleep(clock.nanoTime(), leader, unconfirmed));
    }

    /**
     * Marks the replica as not asleep. If it leads, notifies its followers that it has stopped leading. Called when the
     * replica has failed or is closed.
     */
    @Override
    public void onStopped() {
        asleep = Optional.empty();
        host.onAwake();
        releaseFollowers();
    }

    private void followLeader(CoreStatus status) {
        if (!status.leader().equals(knownLeader)) {
            skipping.restart();
            if (leading == null && status.leader().isEmpty() && !isAsleep()) {
                // That leader may only be skipping ticks.
                knownLeader
                        .filter(former -> skipping.isPossible() && host.vouchesFor(former, clock.nanoTime()))
                        .ifPresent(former -> send(former, HostMessages.WAKE, Bytes.EMPTY));
            }
            knownLeader = status.leader();
        }
        if (!status.leading()) {
            releaseFollowers();
        } else if (leading == null) {
            host.onLeading(this);
        }
        leading = status.leading() ? status : null;
    }

    private void releaseFollowers() {
        if (leading != null) {
            host.onNotLeading(this);
            host.releaseFollowers(peersOf(leading));
        }
        leading = null;
    }

    // ---- messages of other hosts ----

    /** Decodes a message about sleep, and returns the task that handles it. */
    @Override
    public Runnable read(NodeId from, int kind, Bytes payload) {
        return switch (kind) {
            case HostMessages.SLEEP -> () -> onSleep(from, payload);
            case HostMessages.ASLEEP -> () -> onAsleep(from, payload);
            case HostMessages.WAKE -> this::onWake;
            default -> throw new IllegalArgumentException("kind " + kind);
        };
    }

    private void onSleep(NodeId from, Bytes round) {
        CoreStatus status = core.status();
        boolean agrees = status.leader().equals(Optional.of(from)) && round.equals(round(status));
        if (agrees && !isAsleep() && isIdle()) {
            fallAsleep(status.leader(), List.of(), hasRecentContact(status, from));
        }
        if (agrees && asleep.flatMap(Asleep::leader).isPresent()) {
            send(from, HostMessages.ASLEEP, round);
        } else {
            send(from, HostMessages.WAKE, Bytes.EMPTY);
        }
    }

    private void onAsleep(NodeId from, Bytes round) {
        if (isAsleep() && round.equals(round(core.status()))) {
            Asleep state = asleep.orElseThrow();
            asleep = Optional.of(new Asleep(
                    state.sinceNanos(),
                    state.leader(),
                    state.unconfirmed().stream()
                            .filter(peer -> !peer.equals(from))
                            .toList()));
        }
    }

    /**
     * Handles a peer's request to wake. A follower whose leader is up stays asleep; that leader's heartbeats wake it if
     * necessary.
     */
    private void onWake() {
        boolean followsAnother = !sleepsAsLeader()
                && asleep.filter(state -> leaderSilentTicks(state) < core.electionTicks())
                        .isPresent();
        if (!followsAnother) {
            wakeFor(Cause.PEER);
            skipping.awaitHeartbeat();
            idleTicks = 0;
        }
    }

    private static Bytes round(CoreStatus status) {
        return Bytes.wrap(ByteBuffer.allocate(ROUND_BYTES)
                .putLong(status.epoch())
                .putLong(status.decided())
                .array());
    }

    private static List<NodeId> peersOf(CoreStatus status) {
        return status.peers().stream().map(EngineStatus.Peer::id).toList();
    }

    private void send(NodeId to, int kind, Bytes payload) {
        parts.outbox.send(Channel.MESSAGES, to, kind, payload);
    }
}
