package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.ReplicaLog;
import io.quorate.runtime.Input;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.Counters.Count;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A core on its loop lane, with all that it needs around it.
 *
 * <p>The work of a batch is done item by item, most of it steps of the core, and after the last one
 * the effects of all take place together: records go to the log, messages to the outbox, decisions
 * to the state machine. When a step fails, nothing of its batch takes place.
 *
 * @param <M> the core's messages
 */
final class CoreLoop<M> implements Loop<M> {

    private static final Logger LOG = LoggerFactory.getLogger(CoreLoop.class);

    /** The largest message or command that a thread of a network works on itself. */
    private static final int SMALL_BYTES = 16 << 10;

    /** More than any core waits for a leader. */
    private static final int TICKS_MISSED_MAX = 1 << 14;

    private final EngineContext context;
    private final Lanes lanes;
    private final ProtocolCore<M> core;
    private final Counters counters;
    private final Mailbox<Work> mailbox;

    private final EffectBatch<M> effects = new EffectBatch<>();
    private final Ticks ticks;
    private final Introductions introductions;
    private final Outbox<M> outbox;
    private final HostedLog<M> log;
    private final ApplyPipeline pipeline;
    private final OpenRequests<M> requests;
    private final Snapshots<M> snapshots;
    private final StatusBoard board;

    /** How many items of the present batch were begun. */
    private int begun;

    /** Whether another core has sent a message. */
    private boolean hasHeard;

    /** Whether time is to pass at once until the core misses a leader. */
    private boolean campaigns;

    CoreLoop(
            EngineSpec<M> spec,
            EngineContext context,
            Lanes lanes,
            ProtocolCore<M> core,
            ReplicaLog log,
            Consumer<EngineEvent> listener,
            Counters counters) {
        this.context = context;
        this.lanes = lanes;
        this.core = core;
        this.counters = counters;
        this.mailbox = new Mailbox<>(lanes, this::work);
        this.ticks = new Ticks(lanes, spec.tick().toNanos(), () -> putAndWork(() -> {}));
        this.introductions = new Introductions(context, lanes, counters, this, this::tellPeople);
        this.outbox = new Outbox<>(context, spec.codec(), counters, introductions);
        this.log = new HostedLog<>(log, lanes, counters, this);
        this.pipeline =
                new ApplyPipeline(
                        context.stateMachine(),
                        lanes,
                        new ApplyPace(lanes, action -> putAndWork(action::run)),
                        position -> putAndWork(() -> appliedTo(position)),
                        why -> onLoop(() -> stopFor(why.asException())));
        this.requests =
                new OpenRequests<>(
                        this, pipeline, lanes, counters, context.limits().proposalTimeout());
        this.snapshots =
                new Snapshots<>(
                        context, spec.codec(), lanes, core, effects, pipeline, outbox, this);
        this.board =
                new StatusBoard(
                        spec,
                        context,
                        lanes,
                        core,
                        pipeline::applied,
                        snapshots::position,
                        listener);
    }

    // ---- life ----

    /** Rebuilds the core from storage, and begins. Until then the mailbox only gathers. */
    void recover() {
        snapshots.recover();
        log.replay(core::replay);
        introductions.begin(log.lastLsn());
        long applied = context.stateMachine().lastApplied();
        Invariant.check(
                applied >= snapshots.position(),
                "the state machine is at position %d, behind its snapshot at %d",
                applied,
                snapshots.position());
        pipeline.startAt(applied);
        effects.reset(log.lastLsn(), applied);
        requests.ticked();
        core.start(applied, effects);
        core.checkInvariants();
        board.running();
        effects.startsWith(
                EngineEvent.Kind.STARTED, core.status().decided(), "recovered up to " + applied);
        flush();
        ticks.begin();
        mailbox.open();
    }

    /** Makes slow tasks end soon. Any thread. */
    void stop() {
        snapshots.stop();
    }

    /** After the lanes have ended: completes all open requests. */
    void close() {
        List<Work> left = mailbox.close();
        if (board.isRunning()) {
            board.tell(EngineEvent.Kind.CLOSED, pipeline.decided(), "closed");
        }
        board.closed();
        left.forEach(this::refuse);
        endAll(new ConsensusError.Closed(), "the node was closed");
        snapshots.close();
    }

    // ---- work from outside, on any thread ----

    void propose(Bytes command, PendingProposal proposal) {
        Work work = requests.propose(command, proposal);
        if (command.size() <= SMALL_BYTES) {
            put(work);
        } else if (!mailbox.putLong(work)) {
            refuse(work);
        }
    }

    void read(ReadMode mode, long deadlineNanos, CompletableFuture<ReadResult> outcome) {
        put(requests.read(mode, deadlineNanos, outcome));
    }

    void changeMembership(
            MembershipChange change, long deadlineNanos, CompletableFuture<Membership> outcome) {
        put(
                requests.changeMembership(
                        change, deadlineNanos, outcome, () -> core.status().membership()));
    }

    void transferLeadership(NodeId target, long deadlineNanos, CompletableFuture<Void> outcome) {
        put(requests.transferLeadership(target, deadlineNanos, outcome));
    }

    void campaign() {
        onLoop(() -> campaigns = true);
    }

    void takeSnapshot(CompletableFuture<Long> outcome) {
        put(snapshots.take(outcome));
    }

    /**
     * A message of another core.
     *
     * @param bytes its size
     * @param taken makes room for further messages
     */
    void received(NodeId from, M message, int bytes, Runnable taken) {
        Work.Notice work =
                () -> {
                    taken.run();
                    counters.add(Count.MESSAGES_RECEIVED);
                    hasHeard = true;
                    step(new Input.Received<>(from, message));
                };
        if (bytes <= SMALL_BYTES) {
            putAndWork(work);
        } else {
            put(work);
        }
    }

    /**
     * A message of another host.
     *
     * @param taken makes room for further messages
     */
    void received(Envelope envelope, Runnable taken) {
        Work.Notice work =
                () -> {
                    taken.run();
                    counters.add(Count.MESSAGES_RECEIVED);
                    take(envelope);
                };
        put(work);
    }

    /**
     * The log is durable up to {@code lsn}. Its thread works here only if it has nothing to sync.
     */
    void logDurable(long lsn) {
        Work.Notice work = () -> synced(lsn);
        if (log.endsAt(lsn)) {
            putAndWork(work);
        } else {
            put(work);
        }
    }

    /** The log has stopped for good. */
    void logFailed(ConsensusError error) {
        onLoop(() -> stopFor(error.asException()));
    }

    @Override
    public void onLoop(Runnable action) {
        Work.Notice work = action::run;
        put(work);
    }

    /** Gives the loop lane something to do. */
    private void put(Work work) {
        if (!mailbox.put(work)) {
            refuse(work);
        }
    }

    /** As {@link #put}, and does it at once if no thread works. Only for short work. */
    private void putAndWork(Work.Notice work) {
        if (!mailbox.putAndWork(work)) {
            refuse(work);
        }
    }

    private void refuse(Work work) {
        work.refuse(board.whyStopped());
    }

    // ---- one batch ----

    private void work(List<Work> batch) {
        begun = 0;
        Attempt.run(
                () -> takeAll(batch),
                failure -> {
                    stopFor(failure);
                    batch.subList(begun, batch.size()).forEach(this::refuse);
                });
    }

    private void takeAll(List<Work> batch) {
        effects.reset(log.lastLsn(), pipeline.decided());
        passTime();
        for (Work work : batch) {
            begun++;
            if (board.isRunning()) {
                work.run();
            } else {
                refuse(work);
            }
        }
        if (board.isRunning()) {
            core.batchEnded(effects);
            core.checkInvariants();
            flush();
            ticks.sleep(quietTicks());
        }
    }

    @Override
    public void step(Input<M> input) {
        core.step(input, effects);
        core.checkInvariants();
    }

    private void synced(long lsn) {
        counters.add(Count.LOG_SYNCS);
        log.durable(lsn);
        outbox.durable(log.durableLsn());
        step(new Input.Durable<>(lsn));
    }

    private void appliedTo(long position) {
        if (pipeline.batchDone(position)) {
            requests.applied(position);
        }
        advancePipeline();
        step(new Input.Applied<>(position));
    }

    private void advancePipeline() {
        pipeline.advance(board.core().leading() || !requests.isEmpty());
    }

    private void take(Envelope envelope) {
        NodeId from = envelope.from();
        Runnable asked;
        try {
            asked =
                    envelope.kind() >= HostMessages.INTRODUCTION
                            ? introductions.read(from, envelope.kind(), envelope.payload())
                            : snapshots.read(from, envelope.kind(), envelope.payload());
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", from, e.getMessage());
            return;
        }
        asked.run();
        outbox.introduced();
        if (campaigns) {
            missLeader();
        }
    }

    /** Gives the core the ticks until now. */
    private void passTime() {
        long due = board.isRunning() ? ticks.due() : 0;
        if (due == 0) {
            return;
        }
        requests.expire(lanes.nanoTime());
        snapshots.onTick(lanes.nanoTime());
        for (long i = 0; i < due; i++) {
            requests.ticked();
            introductions.onTick(board.core().membership().members(), log.durableLsn());
            step(new Input.Tick<>());
        }
        if (campaigns) {
            missLeader();
        }
        board.outdate();
    }

    /**
     * Lets the time pass in which a core would wait for a leader. That is safe only before it has
     * heard of any: later, others may rely on how long it keeps a promise.
     */
    private void missLeader() {
        boolean isKnown = introductions.isKnownToMost(board.core().membership().voters().size());
        campaigns = !hasHeard && !isKnown;
        if (hasHeard || !isKnown) {
            return;
        }
        int sent = effects.outgoing.size();
        for (int i = 0; i < TICKS_MISSED_MAX; i++) {
            if (effects.outgoing.size() > sent || core.status().leading()) {
                return;
            }
            requests.ticked();
            step(new Input.Tick<>());
        }
    }

    private long quietTicks() {
        return requests.isEmpty() ? Math.min(core.quietTicks(), introductions.quietTicks()) : 0;
    }

    /**
     * Carries out the effects of the batch. The order matters: leases end before a message can make
     * another node lead, records are in the log before messages wait for them, and decisions reach
     * the pipeline before it is asked for the next batch.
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
        requests.answer(effects.answers, effects.leasesEnd);
        effects.loads.forEach(log::load);
        snapshots.flush(log.bytes());
        log.release(effects.releaseBelow);
        advancePipeline();
        board.refresh(!effects.told.isEmpty());
        board.tellAll(effects.told);
        effects.reset(log.lastLsn(), pipeline.decided());
    }

    // ---- the end ----

    @Override
    public void stopFor(Throwable cause) {
        if (!board.isRunning()) {
            return;
        }
        ConsensusError error =
                cause instanceof ConsensusException known
                        ? known.error()
                        : new ConsensusError.InvariantBroken(cause.toString());
        LOG.error("node {} stops: {}", context.self(), error.message(), cause);
        board.failed(error);
        outbox.clear();
        effects.reset(log.lastLsn(), pipeline.decided());
        endAll(error, error.message());
        board.tell(EngineEvent.Kind.FAILED, pipeline.decided(), error.message());
    }

    private void endAll(ConsensusError refusal, String reason) {
        requests.close(refusal, new ConsensusError.LeadershipLost(reason));
        snapshots.refuseAll(refusal);
    }

    // ---- status, for any thread ----

    private void tellPeople(String what) {
        effects.event(EngineEvent.Kind.PROTOCOL, board.core().decided(), what);
    }

    EngineStatus status() {
        return board.status();
    }

    String quorum() {
        return board.quorum();
    }

    String explain() {
        String complaint = introductions.complaint();
        return complaint == null || !board.isRunning()
                ? board.explain()
                : board.explain() + "; " + complaint;
    }
}
