package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.PeerLink;
import io.quorate.api.ReplicaLog;
import io.quorate.runtime.Input;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.apply.ApplyPace;
import io.quorate.runtime.host.apply.ApplyPipeline;
import io.quorate.runtime.host.apply.GuardedStateMachine;
import io.quorate.runtime.host.apply.InitialData;
import io.quorate.runtime.host.apply.PendingProposal;
import io.quorate.runtime.host.link.FailOver;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.LivenessProbes;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.host.link.PeerGate;
import io.quorate.runtime.host.loop.Counters;
import io.quorate.runtime.host.loop.Counters.Count;
import io.quorate.runtime.host.loop.EffectBatch;
import io.quorate.runtime.host.loop.HostedLog;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.host.loop.LoopWork;
import io.quorate.runtime.host.loop.Mailbox;
import io.quorate.runtime.host.loop.NodeContact;
import io.quorate.runtime.host.loop.Sleep;
import io.quorate.runtime.host.loop.Ticks;
import io.quorate.runtime.host.request.OpenRequests;
import io.quorate.runtime.host.request.PendingReads;
import io.quorate.runtime.host.request.ProposalBatch;
import io.quorate.runtime.host.snapshot.FirstSnapshot;
import io.quorate.runtime.host.snapshot.Snapshots;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import io.quorate.support.ApplyCost;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event loop of a replica. It feeds inputs to the core in batches, and executes the core's effects.
 *
 * <p>The items of a batch run one by one; most are steps of the core. After the last item, the effects of all steps are
 * executed together: records go to the log, messages to the outbox, and decisions to the state machine. If a step
 * fails, no effect of its batch is executed.
 *
 * @param <M> the core's messages
 */
final class CoreLoop<M> implements Loop<M> {

    private static final Logger LOG = LoggerFactory.getLogger(CoreLoop.class);

    /**
     * The largest message or command that the delivering thread processes itself. Larger ones are handed to the loop
     * lane's thread, so that they do not hold up network I/O.
     */
    private static final int SMALL_BYTES = 64 << 10;

    private static final int HOSTED_TIMERS_PER_ELECTION = 12;
    private static final int HOSTED_CHECKS_PER_ELECTION = 4;

    /** What the loop gets from its {@link ReplicaEngine}. */
    record Owner(GuardedStateMachine state, Counters counters, Consumer<EngineEvent> listener, Runnable handOver) {}

    private final EngineContext context;
    private final Lanes lanes;
    private final ProtocolCore<M> core;
    private final Counters counters;
    private final Mailbox<LoopWork> mailbox;

    private final EffectBatch<M> effects = new EffectBatch<>();
    private final Ticks ticks;
    private final Runnable tick = this::tick;
    private final Input<M> tickInput = new Input.Tick<>();
    private final PeerGate handshake;
    private final Outbox<M> outbox;
    private final HostedLog<M> log;
    private final ApplyPipeline pipeline;
    private final OpenRequests<M> requests;
    private final Snapshots<M> snapshots;
    private final FirstSnapshot firstSnapshot;
    private final StatusBoard board;
    private final StallWatch<M> stalls;
    private final DiskWatch disk;
    private final FastForward<M> fastForward;
    private final RoundTrip<M> roundTrip;
    private final LivenessProbes<M> probes;
    private final FailOver<M> failOver;
    private final Sleep sleep;
    private final HostMessageRouter hostMessages;

    /**
     * How many ticks the loop may postpone, even if the core allows fewer. On a node with many groups, a timer for
     * every tick of every group would cost more than processing the ticks.
     */
    private final int quietTicksMin;

    /**
     * How many ticks may pass between two checks of the host's own timeouts, all of which are long. 0 unless the node
     * has many groups.
     */
    private final int checkTicks;

    private long uncheckedTicks;

    /** False once the {@link EngineHold} has let go. */
    private boolean mayBeHeld = true;

    /** Set if the core would not bring the state's initial data to a new member. */
    private volatile @Nullable ConsensusError whyMembersAreFixed;

    /** How many items of the current batch have been started. */
    private int begun;

    CoreLoop(
            EngineSpec<M> spec, EngineContext context, Lanes lanes, ProtocolCore<M> core, ReplicaLog log, Owner owner) {
        this.context = context;
        this.lanes = lanes;
        this.core = core;
        this.counters = owner.counters;
        this.mailbox = new Mailbox<>(lanes, this::work);
        this.ticks = new Ticks(lanes, spec.tick().toNanos(), () -> putAndWork(() -> {}));
        this.handshake = context.host().isPresent()
                ? PeerGate.OPEN
                : new BootHandshake(context, lanes, counters, this, this::publishOperatorEvent);
        this.outbox = new Outbox<>(context, spec.codec(), counters, handshake);
        this.log = new HostedLog<>(log, lanes, counters, this);
        this.pipeline = new ApplyPipeline(
                owner.state,
                lanes,
                new ApplyPace(lanes, action -> putAndWork(action::run)),
                this::beforeResults,
                position -> putAndWork(() -> appliedTo(position)),
                why -> onLoop(() -> stopFor(why)));
        boolean hasLeases = spec.capabilities().contains(Capability.LEASE_READ);
        this.requests = new OpenRequests<>(
                this, pipeline, lanes, counters, context.limits().proposalTimeout(), hasLeases);
        this.snapshots = new Snapshots<>(
                context,
                spec.codec(),
                lanes,
                core,
                effects,
                pipeline,
                outbox,
                this,
                NodeBudget.of(context).forSnapshots());
        this.firstSnapshot =
                new FirstSnapshot(InitialData.of(context.stateMachine()).orElse(null), pipeline, snapshots, this);
        int electionTicks = core.electionTicks();
        GroupHost host = GroupHost.of(context).orElse(null);
        this.roundTrip = new RoundTrip<>(
                spec,
                host == null ? context.transport()::links : () -> host.recentLinks(context.transport()),
                host == null ? PeerLink::roundTripNanos : host::lengthNanos,
                this,
                effects,
                electionTicks);
        this.probes = new LivenessProbes<>(core, this, outbox, electionTicks, this::contactWith);
        this.failOver =
                new FailOver<>(context, core, this, probes, spec.tick().toNanos(), hasLeases ? electionTicks : 0);
        this.board = new StatusBoard(
                spec, context, lanes, core, pipeline, snapshots, probes, mailbox::readIfIdle, owner.listener);
        this.stalls = new StallWatch<>(
                context,
                lanes,
                new StallWatch.Parts<>(owner.state, pipeline, snapshots, this, effects, owner.handOver));
        this.disk = new DiskWatch(this.log, handshake, effects);
        this.quietTicksMin = host == null ? 0 : electionTicks / HOSTED_TIMERS_PER_ELECTION;
        this.checkTicks = host == null ? 0 : electionTicks / HOSTED_CHECKS_PER_ELECTION;
        this.fastForward = new FastForward<>(core, effects, requests, this);
        this.sleep = GroupSleep.of(
                context,
                lanes,
                spec.tick().toNanos(),
                new GroupSleep.Parts<>(
                        core,
                        board::core,
                        this,
                        effects,
                        ticks,
                        fastForward,
                        outbox,
                        probes,
                        requests,
                        snapshots,
                        stalls,
                        owner.state));
        this.hostMessages = new HostMessageRouter(handshake, snapshots, sleep, probes, failOver);
    }

    private NodeContact contactWith(NodeId peer) {
        return sleep.contactWith(peer);
    }

    // ---- lifecycle ----

    /** Rebuilds the core from storage, and starts it. Until then, the mailbox only queues work. */
    void recover() {
        snapshots.recover();
        log.replay(core::replay);
        handshake.begin(log.lastLsn());
        long applied = context.stateMachine().lastApplied();
        Invariant.check(
                applied >= snapshots.position(),
                "the state machine is at position %d, behind its snapshot at %d",
                applied,
                snapshots.position());
        pipeline.startAt(applied);
        effects.reset(log.lastLsn(), applied);
        requests.ticked();
        GroupHost.of(context).ifPresent(host -> core.joinedAt(host.joinedAt()));
        InitialData.of(context.stateMachine()).ifPresent(data -> announceInitialData(applied));
        core.start(applied, effects);
        core.checkInvariants();
        board.running();
        effects.prependEvent(
                EngineEvent.Kind.STARTED, core.status().decided(), "applies commands from position " + (applied + 1));
        flush();
        ticks.begin();
        sleep.begin();
        mailbox.open();
    }

    /**
     * A core that ignores the initial data would send position 1 to a replica that lacks them, and the states would
     * differ. So its group may consist only of the founding voters.
     */
    private void announceInitialData(long applied) {
        try {
            core.mayHaveInitialData();
        } catch (UnsupportedOperationException e) {
            ConsensusError why =
                    new ConsensusError.Invalid("a state on disk may have data that only the founding voters have, and"
                            + " the engine cannot bring them to another member: "
                            + e.getMessage());
            if (applied == 0 && !context.initialMembers().voters().contains(context.self())) {
                throw why.asException();
            }
            whyMembersAreFixed = why;
        }
    }

    /** Cancels slow tasks, such as writing a snapshot. May be called on any thread. */
    void stop() {
        snapshots.stop();
    }

    /** Fails all open requests. Call it after the lanes are closed. */
    void close() {
        List<LoopWork> left = mailbox.close();
        if (board.isRunning()) {
            board.publish(EngineEvent.Kind.CLOSED, pipeline.decided(), "closed");
        }
        board.closed();
        sleep.onStopped();
        left.forEach(this::refuse);
        failRequests(new ConsensusError.Closed(), "the node was closed");
        snapshots.close();
    }

    // ---- work from outside, on any thread ----

    void propose(Bytes command, PendingProposal proposal) {
        put(requests.propose(command, proposal), 1, command.size());
    }

    void propose(ProposalBatch batch, long bytes) {
        put(requests.propose(batch), batch.commands().size(), bytes);
    }

    void read(PendingReads.Batch batch) {
        put(requests.read(batch, () -> sleep.adjust(batch.mode())));
    }

    void changeMembership(MembershipChange change, long deadlineNanos, CompletableFuture<Membership> outcome) {
        ConsensusError why = whyMembersAreFixed;
        if (why != null && !change.forced()) {
            outcome.completeExceptionally(why.asException());
            return;
        }
        put(requests.changeMembership(
                change, deadlineNanos, outcome, () -> core.status().membership()));
    }

    void transferLeadership(NodeId target, long deadlineNanos, CompletableFuture<Void> outcome) {
        put(requests.transferLeadership(target, deadlineNanos, outcome));
    }

    void campaign() {
        onLoop(() -> {
            sleep.onRequest();
            fastForward.requestCampaign();
        });
    }

    void takeSnapshot(CompletableFuture<Long> outcome) {
        put(snapshots.take(outcome));
    }

    void dropTail() {
        onLoop(() -> core.dropTail(effects));
    }

    void runIfIdle(Runnable task) {
        onLoop(() -> pipeline.runIfIdle(task));
    }

    void hurry() {
        if (pipeline.hurry(2 * roundTripNanos())) {
            onLoop(() -> {});
        }
    }

    boolean awaitForwarded() {
        boolean isFar = roundTrip.ticks() > 0;
        if (isFar) {
            hurry();
        }
        return isFar;
    }

    void onForwardedBy(NodeId peer) {
        if (roundTrip.ticks() > 0) {
            onLoop(() -> core.onForwardedBy(peer));
        }
    }

    /** A sleeping replica asks its node about its leader when it wakes. */
    void onPeerDown(NodeId peer) {
        onLoop(() -> {
            if (!sleep.isAsleep()) {
                failOver.onPeerDown(peer);
            }
        });
    }

    /** Whether an envelope counts; see {@link BootHandshake#isRecordedBoot}. */
    boolean accepts(Envelope envelope, @Nullable UUID presented) {
        return HostMessages.isHandshake(envelope.kind()) || handshake.isRecordedBoot(envelope.from(), presented);
    }

    /**
     * Queues a message from a peer's core.
     *
     * @param bytes the encoded size of the message
     * @param taken runs when the message is dequeued, to free its share of the receive limit
     */
    void received(NodeId from, M message, int bytes, Runnable taken) {
        LoopWork.Notice work = () -> {
            taken.run();
            counters.add(Count.MESSAGES_RECEIVED);
            fastForward.onMessage();
            sleep.onMessage(from);
            if (!mayAnswerEarlierBoot(from)) {
                step(new Input.Received<>(from, message));
            }
        };
        if (bytes <= SMALL_BYTES) {
            putAndWork(work);
        } else {
            put(work);
        }
    }

    /**
     * Whether the core could take a peer's message for the reply to a request that has never left this node. Such a
     * reply was meant for an earlier boot, and a node that has lost its disk would count it for an epoch that it enters
     * again. A follower counts nothing that its leader sends, and so need not wait for the handshake.
     */
    private boolean mayAnswerEarlierBoot(NodeId from) {
        return !handshake.isKnownTo(from)
                && outbox.holdsFor(from, effects.outgoing)
                && !core.status().leader().equals(Optional.of(from));
    }

    /**
     * Queues a message from a peer's host, about snapshots or boots.
     *
     * @param taken runs when the message is dequeued, to free its share of the receive limit
     */
    void received(Envelope envelope, @Nullable UUID presented, Runnable taken) {
        LoopWork.Notice work = () -> {
            taken.run();
            counters.add(Count.MESSAGES_RECEIVED);
            hostMessages.handle(envelope, presented);
            outbox.introduced();
            campaignIfRequested();
        };
        put(work);
    }

    /**
     * Reports that the log is durable up to {@code lsn}. The calling thread, which syncs the log, runs the event loop
     * itself only if it has no more records to sync.
     */
    void logDurable(long lsn) {
        LoopWork.Notice work = () -> synced(lsn);
        if (log.endsAt(lsn)) {
            putAndWork(work);
        } else if (!mailbox.putLong(work)) {
            refuse(work);
        }
    }

    /** Stops the replica permanently, as after a failure of its log. */
    void fail(ConsensusError error) {
        onLoop(() -> stopFor(error.asException()));
    }

    @Override
    public void onLoop(Runnable action) {
        LoopWork.Notice work = action::run;
        put(work);
    }

    /** Queues work for the loop lane, or refuses it if the replica is closed. */
    private void put(LoopWork work) {
        if (!mailbox.put(work)) {
            refuse(work);
        }
    }

    private void put(LoopWork work, int commands, long bytes) {
        if (!(bytes <= SMALL_BYTES ? mailbox.putProposal(work, commands) : mailbox.putLongProposal(work, commands))) {
            refuse(work);
        }
    }

    /** Like {@link #put}, but runs the batch on the calling thread if the loop is idle. Only for short work. */
    private void putAndWork(LoopWork.Notice work) {
        if (!mailbox.putAndWork(work)) {
            refuse(work);
        }
    }

    private void refuse(LoopWork work) {
        work.refuse(board.whyStopped());
    }

    // ---- one batch ----

    private void work(List<LoopWork> batch) {
        begun = 0;
        Attempt.run(() -> runBatch(batch), failure -> {
            stopFor(failure);
            batch.subList(begun, batch.size()).forEach(this::refuse);
        });
    }

    private void runBatch(List<LoopWork> batch) {
        effects.reset(log.lastLsn(), pipeline.decided());
        deliverTicks();
        for (LoopWork work : batch) {
            begun++;
            if (board.isRunning()) {
                if (work.isRequest()) {
                    sleep.onRequest();
                }
                work.run();
            } else {
                refuse(work);
            }
        }
        if (board.isRunning()) {
            probes.probe(board.core().leading());
            core.batchEnded(effects);
            core.checkInvariants();
            sleep.onEffects();
            flush();

            sleep.endBatch();
            stalls.endBatch(sleep);
            ticks.sleep(quietTicks());
        }
    }

    @Override
    public void step(Input<M> input) {
        if (mayBeHeld && input instanceof Input.Tick) {
            mayBeHeld = EngineHold.isOn(context.transport());
            if (mayBeHeld) {
                return;
            }
        }
        core.step(input, effects);
        core.checkInvariants();
    }

    @Override
    public long roundTripNanos() {
        return roundTrip.ticks() * ticks.intervalNanos();
    }

    private void synced(long lsn) {
        counters.add(Count.LOG_SYNCS);
        log.durable(lsn);
        outbox.durable(log.durableLsn());
        // A sleeping replica gets no tick.
        disk.onElapsed(0, pipeline.decided());
        step(new Input.Durable<>(lsn));
    }

    private void appliedTo(long position) {
        if (pipeline.batchDone(position)) {
            requests.applied(position);
        }
        advancePipeline();
        step(new Input.Applied<>(position));
    }

    /** Lets the next proposals {@code Linger}. Called on the apply lane. */
    private void beforeResults(PendingProposal newest, int count) {
        // Virtual callers take no time, and the timers of a node with many groups are too coarse.
        if (lanes.hasThreads() && context.host().isEmpty()) {
            long proposedNanos =
                    newest.deadlineNanos() - context.limits().proposalTimeout().toNanos();
            mailbox.onResults(count, lanes.nanoTime() - proposedNanos);
        }
    }

    private void advancePipeline() {
        pipeline.advance(board.core().leading() || !requests.isEmpty(), firstSnapshot.advance());
    }

    /** Delivers the ticks that are due to the core, and expires timeouts. */
    private void deliverTicks() {
        long due = board.isRunning() ? ticks.due() : 0;
        if (due == 0) {
            return;
        }
        if (!requests.isEmpty()) {
            requests.expire(lanes.nanoTime());
        }
        uncheckedTicks += due;
        if (uncheckedTicks >= (snapshots.isIdle() ? checkTicks : 0)) {
            checkTimeouts(uncheckedTicks);
            uncheckedTicks = 0;
        }
        sleep.onTicks(due, tick);
        campaignIfRequested();
        board.onTicks(!effects.outgoing.isEmpty());
    }

    private void checkTimeouts(long passedTicks) {
        snapshots.onTick(lanes.nanoTime());
        stalls.onElapsed(passedTicks * ticks.intervalNanos());
        disk.onElapsed(passedTicks * ticks.intervalNanos(), pipeline.decided());
        roundTrip.onTicks(passedTicks, board.core());
        pipeline.cost().onRoundTrip(roundTripNanos());
    }

    private void tick() {
        probes.onTicks(1);
        requests.ticked();
        handshake.onTick(board.core().membership().members(), log.durableLsn());
        failOver.onTick();
        step(tickInput);
    }

    private void campaignIfRequested() {
        if (fastForward.isCampaignRequested()
                && handshake.isKnownToMajority(
                        board.core().membership().voters().size())) {
            fastForward.campaign();
        }
    }

    private long quietTicks() {
        if (core.isNextTickUrgent()) {
            return 0;
        }
        if (!requests.isEmpty()) {
            return quietTicksMin;
        }
        long ofHost = Math.min(handshake.quietTicks(), failOver.quietTicks());
        return Math.max(quietTicksMin, Math.min(Math.max(core.quietTicks(), sleep.quietTicks()), ofHost));
    }

    /**
     * Executes the effects of the batch. The order matters: leases are revoked before a message can make another node
     * leader, records are appended before messages wait for them, and decisions reach the {@link ApplyPipeline} before
     * it starts to apply its next batch.
     */
    private void flush() {
        counters.add(Count.BATCHES);
        if (effects.leasesEnd) {
            requests.endLeases();
        }
        log.append(effects.records, effects.lastLsn());
        outbox.take(effects.outgoing, log.durableLsn(), log.lastLsn());
        if (effects.membership != null) {
            context.transport().updatePeers(effects.membership.members());
        }
        board.beforeOutcomes(effects);
        requests.execute(effects.requestEffects, effects.leasesEnd);
        effects.loads.forEach(log::load);
        snapshots.flush(log.bytes());
        log.release(effects.releaseBelow);
        advancePipeline();
        // A sleeping replica gets no tick that would refresh its status later, so refresh it now.
        board.refresh(!effects.events.isEmpty() || effects.membership != null || sleep.isAsleep());
        board.publishAll(effects.events);
        effects.reset(log.lastLsn(), pipeline.decided());
    }

    // ---- stopping ----

    @Override
    public void stopFor(Throwable cause) {
        if (!board.isRunning()) {
            return;
        }
        ConsensusError error = cause instanceof ConsensusException known
                ? known.error()
                : new ConsensusError.InvariantBroken(cause.toString());
        LOG.error("node {} stops: {}", context.self(), error.message(), cause);
        board.failed(error);
        sleep.onStopped();
        outbox.clear();
        effects.reset(log.lastLsn(), pipeline.decided());
        failRequests(error, error.message());
        board.publish(EngineEvent.Kind.FAILED, pipeline.decided(), error.message());
    }

    private void failRequests(ConsensusError refusal, String reason) {
        requests.close(refusal, new ConsensusError.LeadershipLost(reason));
        snapshots.refuseAll(refusal);
    }

    // ---- status, for any thread ----

    private void publishOperatorEvent(String what) {
        effects.event(EngineEvent.Kind.PROTOCOL, board.core().decided(), what);
    }

    EngineStatus status() {
        return board.status();
    }

    EngineStatus lastStatus() {
        return board.lastStatus();
    }

    long decided() {
        return board.decided();
    }

    Optional<OperationProgress> snapshotProgress() {
        return snapshots.progress();
    }

    ApplyCost applyCost() {
        return pipeline.cost();
    }

    String quorum() {
        return board.quorum();
    }

    String explain() {
        return board.explain(sleep.isAsleep(), stalls.isStalled(), handshake.peerDataLoss());
    }
}
