package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.ReplicaLog;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.apply.GuardedStateMachine;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.loop.Counters;
import io.quorate.runtime.host.loop.Counters.Count;
import io.quorate.runtime.host.request.PendingReads;
import io.quorate.runtime.host.request.ProposalBatch;
import io.quorate.runtime.host.request.SingleProposal;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.IdleStatus;
import io.quorate.runtime.support.PromptListener;
import io.quorate.support.ApplyCost;
import io.quorate.support.OpenParts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ConsensusEngine} that hosts a protocol core. It starts and closes the replica, and refuses requests that
 * exceed the {@link EngineLimits} before they are queued.
 *
 * @param <M> the core's messages
 */
public final class ReplicaEngine<M> implements ConsensusEngine, ApplyLane, ApplyCost.Source, HostedEngine {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaEngine.class);

    /**
     * A received message up to this size does not count toward the node's memory budget, so heartbeats are not dropped
     * when that budget is exhausted.
     */
    private static final int UNCOUNTED_BYTES = 1 << 10;

    private final EngineSpec<M> spec;
    private final EngineContext context;
    private final Lanes lanes;
    private final GuardedStateMachine state;
    private final Listeners listeners = new Listeners();
    private final PendingReads reads;
    private final AtomicLong unreadBytes = new AtomicLong();
    private final IntConsumer releaseCapacity = this::releaseOne;
    private final ProposalCapacity capacity;
    private final MemoryBudget.Share messageShare;
    private final Counters counters = new Counters();

    private volatile @Nullable CoreLoop<M> loop;
    private volatile @Nullable ConsensusError failedAtStart;

    /** The largest command that the transport and the log hold. Set before {@link #loop}. */
    private int replicableBytesMax;

    private @Nullable ReplicaLog log;
    private boolean started;
    private boolean closed;

    private ReplicaEngine(EngineSpec<M> spec, EngineContext context, Lanes lanes) {
        this.spec = spec;
        this.state = new GuardedStateMachine(context);
        this.context = context.withStateMachine(state);
        this.lanes = lanes;
        MemoryBudget budget = NodeBudget.requestsOf(context, lanes);
        this.capacity = new ProposalCapacity(context.limits(), budget.open());
        this.messageShare = budget.open();
        this.reads = new PendingReads(context.limits().pendingReadsMax());
        int carried = context.transport().carriedBytesMax();
        context.limits().checkCommandFits(spec.commandOverheadBytesMax(), "the transport's largest payload", carried);
        this.replicableBytesMax = carried - spec.commandOverheadBytesMax();
    }

    /**
     * Creates an engine with its own threads, named after engine, group and node. On a node with many groups, it uses
     * that node's threads instead.
     */
    public static <M> ReplicaEngine<M> withThreads(EngineSpec<M> spec, EngineContext context) {
        String name = spec.name() + "-" + context.group() + "-" + context.self();
        return new ReplicaEngine<>(
                spec, context, GroupHost.of(context).map(GroupHost::lanes).orElseGet(() -> new ThreadLanes(name)));
    }

    /** Creates an engine that runs on the given lanes, and closes them when it is closed. */
    public static <M> ReplicaEngine<M> onLanes(EngineSpec<M> spec, EngineContext context, Lanes lanes) {
        return new ReplicaEngine<>(spec, context, lanes);
    }

    private void checkLogHolds(int bytes) {
        if (context.limits().commandBytesMax() > bytes) {
            throw new ConsensusError.Invalid(
                            "commandBytesMax is %d, but the log's largest record holds a command of at most %d bytes; lower it, and split larger data into several commands"
                                    .formatted(context.limits().commandBytesMax(), bytes))
                    .asException();
        }
        replicableBytesMax = Math.min(replicableBytesMax, bytes);
    }

    /**
     * Internal. What this engine is built from, for the conformance kit.
     *
     * @hidden
     */
    public EngineSpec<M> spec() {
        return spec;
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public Set<Capability> capabilities() {
        return spec.capabilities();
    }

    @Override
    public synchronized void start() {
        if (started || closed) {
            throw new IllegalStateException("started before");
        }
        started = true;
        try {
            recover();
        } catch (ConsensusException e) {
            failAtStart(e.error());
            throw e;
        } catch (RuntimeException | AssertionError e) {
            ConsensusError error = new ConsensusError.InvariantBroken(e.toString());
            failAtStart(error);
            throw new ConsensusException(error, e);
        } catch (Error e) {
            failAtStart(new ConsensusError.InvariantBroken(e.toString()));
            throw e;
        }
        PromptListener listener = this::onEnvelope;
        context.transport().listen(context.group(), listener.withPeerDown(Objects.requireNonNull(loop)::onPeerDown));
    }

    private void recover() {
        UnfinishedCalls.requireNone(context.storage(), context.group());
        LogRelay relay = new LogRelay();
        ReplicaLog opened = context.storage().openLog(context.group(), relay);
        log = opened;
        checkLogHolds(opened.recordBytesMax() - spec.commandOverheadBytesMax());
        ProtocolCore<M> core = spec.cores()
                .create(new CoreContext(
                        context.self(),
                        context.initialMembers(),
                        context.seed(),
                        spec.tick(),
                        opened.recordBytesMax()));
        CoreLoop<M> created = new CoreLoop<>(
                spec, context, lanes, core, opened, new CoreLoop.Owner(state, counters, this::publish, this::handOver));
        relay.connect(created);
        created.recover();
        loop = created;
    }

    private void failAtStart(ConsensusError error) {
        failedAtStart = error;
        lanes.close();
        if (log != null) {
            log.close();
        }
    }

    @Override
    public CompletionStage<ProposalResult> propose(Bytes command) {
        EngineLimits limits = context.limits();
        CoreLoop<M> running = loop;
        if (running == null) {
            return refused(whyIdle());
        }
        boolean isWithinLimit = command.size() <= limits.commandBytesMax();
        // The limit of a submitted command is that of the node to which it was submitted.
        int bytesMax = SessionMark.begins(command) ? replicableBytesMax : limits.commandBytesMax();
        if (command.size() > bytesMax) {
            return refused(new ConsensusError.TooLarge("command", command.size(), bytesMax));
        }
        ConsensusError full =
                isWithinLimit ? capacity.reserve(1, command.size()) : capacity.reserveFromPeer(command.size());
        if (full != null) {
            return refused(full);
        }
        SingleProposal proposal = new SingleProposal(command.size(), deadline(), releaseCapacity);
        running.propose(command, proposal);
        return proposal.outcome();
    }

    @Override
    public CompletionStage<List<ProposalResult>> proposeAll(List<Bytes> commands) {
        CoreLoop<M> running = loop;
        int count = commands.size();
        long bytes = bytesOf(commands);
        if (running == null || count == 0 || hasTooLarge(commands) || capacity.reserve(count, bytes) != null) {
            // Propose the commands one by one, so that those within the limits are admitted, and
            // each of the rest gets its own error.
            return ConsensusEngine.super.proposeAll(commands);
        }
        ProposalBatch batch = new ProposalBatch(commands, deadline(), () -> capacity.release(count, bytes));
        running.propose(batch, bytes);
        return batch.outcomes();
    }

    private boolean hasTooLarge(List<Bytes> commands) {
        int bytesMax = context.limits().commandBytesMax();
        for (Bytes command : commands) {
            if (command.size() > bytesMax) {
                return true;
            }
        }
        return false;
    }

    private static long bytesOf(List<Bytes> commands) {
        long bytes = 0;
        for (Bytes command : commands) {
            bytes += command.size();
        }
        return bytes;
    }

    private static CompletionStage<ProposalResult> refused(ConsensusError why) {
        return CompletableFuture.completedFuture(new ProposalResult.Refused(why));
    }

    private void releaseOne(int bytes) {
        capacity.release(1, bytes);
    }

    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        CompletableFuture<ReadResult> outcome = new CompletableFuture<>();
        read(mode, outcome::complete);
        return outcome;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void read(ReadMode mode, Consumer<ReadResult> reader) {
        CoreLoop<M> running = loop;
        if (running == null) {
            reader.accept(new ReadResult.Refused(whyIdle()));
            return;
        }
        ConsensusError unsupported = mode.needs().map(this::missing).orElse(null);
        if (unsupported != null) {
            reader.accept(new ReadResult.Refused(unsupported));
            return;
        }
        PendingReads.Batch batch = reads.add(mode, deadline(), reader);
        if (batch != null) {
            running.read(batch);
        }
    }

    private @Nullable ConsensusError missing(Capability capability) {
        return spec.capabilities().contains(capability)
                ? null
                : new ConsensusError.Unsupported(spec.name(), capability);
    }

    @Override
    public CompletionStage<Membership> changeMembership(MembershipChange change) {
        CompletableFuture<Membership> outcome = new CompletableFuture<>();
        CoreLoop<M> running = runningFor(Capability.MEMBERSHIP_CHANGE, outcome);
        if (running != null) {
            running.changeMembership(change, deadline(), outcome);
        }
        return outcome;
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        CompletableFuture<Void> outcome = new CompletableFuture<>();
        CoreLoop<M> running = runningFor(Capability.LEADERSHIP_TRANSFER, outcome);
        if (running != null) {
            running.transferLeadership(target, deadline(), outcome);
        }
        return outcome;
    }

    @Override
    public CompletionStage<Boolean> handOver() {
        return handOver(context.transport().links());
    }

    @Override
    public void campaign() {
        CoreLoop<M> running = loop;
        if (running != null) {
            running.campaign();
        }
    }

    @Override
    public void runIfIdle(Runnable task) {
        CoreLoop<M> running = loop;
        if (running != null) {
            running.runIfIdle(task);
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void hurry() {
        CoreLoop<M> running = loop;
        if (running != null) {
            running.hurry();
        }
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public boolean awaitForwarded() {
        CoreLoop<M> running = loop;
        return running != null && running.awaitForwarded();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void onForwardedBy(NodeId peer) {
        CoreLoop<M> running = loop;
        if (running != null) {
            running.onForwardedBy(peer);
        }
    }

    @Override
    public CompletionStage<Long> snapshot() {
        CompletableFuture<Long> outcome = new CompletableFuture<>();
        CoreLoop<M> running = runningFor(Capability.SNAPSHOT, outcome);
        if (running != null) {
            running.takeSnapshot(outcome);
        }
        return outcome;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public void dropTail() {
        CoreLoop<M> running = loop;
        if (running != null) {
            running.dropTail();
        }
    }

    private @Nullable CoreLoop<M> runningFor(Capability needed, CompletableFuture<?> outcome) {
        ConsensusError why = missing(needed);
        CoreLoop<M> running = loop;
        if (why == null && running == null) {
            why = whyIdle();
        }
        if (why != null) {
            outcome.completeExceptionally(why.asException());
            return null;
        }
        return running;
    }

    @Override
    public EngineStatus status() {
        CoreLoop<M> running = loop;
        if (running != null) {
            return running.status();
        }
        return IdleStatus.of(context, spec.name(), failedAtStart);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public EngineStatus lastStatus() {
        CoreLoop<M> running = loop;
        return running == null ? status() : running.lastStatus();
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public long decided() {
        CoreLoop<M> running = loop;
        return running == null ? status().decided() : running.decided();
    }

    @Override
    public String quorum() {
        CoreLoop<M> running = loop;
        return running == null ? "" : running.quorum();
    }

    @Override
    public String explain() {
        CoreLoop<M> running = loop;
        String text = running != null
                ? running.explain()
                : "node " + context.self() + ": " + whyIdle().message();
        long lost = counters.get(Count.MESSAGES_DROPPED);
        return lost == 0 ? text : text + "; dropped " + lost + " messages it could not take";
    }

    @Override
    public SortedMap<String, Long> counters() {
        return counters.byName();
    }

    @Override
    public void addListener(EngineListener listener) {
        listeners.add(listener);
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public Listeners listeners() {
        return listeners;
    }

    /**
     * Internal.
     *
     * @hidden
     */
    @Override
    public Optional<ApplyLane> applyLane() {
        return Optional.of(this);
    }

    /**
     * Internal. Empty unless a snapshot is being taken.
     *
     * @hidden
     */
    @Override
    public Optional<OperationProgress> snapshotProgress() {
        return Optional.ofNullable(loop).flatMap(CoreLoop::snapshotProgress);
    }

    @Override
    public Optional<ApplyCost> applyCost() {
        return Optional.ofNullable(loop).map(CoreLoop::applyCost);
    }

    @Override
    public void stopFor(ConsensusError error) {
        CoreLoop<M> running = loop;
        if (running != null) {
            running.fail(error);
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        CoreLoop<M> running = loop;
        if (running == null) {
            lanes.close();
            return;
        }
        OpenParts.closeAll(
                () -> context.transport().unlisten(context.group()),
                running::stop,
                this::closeState,
                lanes,
                running::close,
                capacity::close,
                messageShare::close,
                () -> Optional.ofNullable(log).ifPresent(ReplicaLog::close));
    }

    private void closeState() {
        state.close();
        if (state.isInCall()) {
            lanes.abandonApply();
        }
    }

    // ---- messages and events ----

    private void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
        CoreLoop<M> running = loop;
        if (running == null
                || envelope.generation() != context.generation()
                || !envelope.to().equals(context.self())
                || envelope.from().equals(context.self())) {
            return;
        }
        if (!envelope.cluster().equals(context.cluster()) || !running.accepts(envelope, presented)) {
            counters.add(Count.MESSAGES_DROPPED);
            return;
        }
        int bytes = envelope.payload().size();
        if (unreadBytes.getAndAdd(bytes) > context.limits().pendingBytesMax()
                || (bytes > UNCOUNTED_BYTES && !messageShare.tryAddFromPeer(bytes))) {
            unreadBytes.addAndGet(-bytes);
            counters.add(Count.MESSAGES_DROPPED);
            return;
        }
        Runnable taken = () -> {
            unreadBytes.addAndGet(-bytes);
            if (bytes > UNCOUNTED_BYTES) {
                messageShare.remove(bytes);
            }
        };
        if (envelope.kind() != HostMessages.MESSAGE) {
            running.received(envelope, presented, taken);
            return;
        }
        M message;
        try {
            message = spec.codec().decode(envelope.payload());
        } catch (IllegalArgumentException e) {
            taken.run();
            counters.add(Count.MESSAGES_DROPPED);
            LOG.warn("node {} sent an invalid message: {}", envelope.from(), e.getMessage());
            return;
        }
        running.received(envelope.from(), message, bytes, taken);
    }

    private void publish(EngineEvent event) {
        counters.add(event.kind());
        if (event.kind() == EngineEvent.Kind.FAILED) {
            // A failed replica drops its queued messages unread, so stop counting them toward the
            // node's memory budget.
            messageShare.close();
        }
        listeners.publish(event);
    }

    private ConsensusError whyIdle() {
        ConsensusError failure = failedAtStart;
        return failure == null ? new ConsensusError.Closed() : failure;
    }

    private long deadline() {
        return lanes.nanoTime() + context.limits().proposalTimeout().toNanos();
    }
}
