package io.quorate.server.group;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.Shortage;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.server.thread.DaemonThreads;
import io.quorate.support.ApplyCost;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine of a standalone node. It applies each proposal at once, without a log, so the state machine must be
 * durable by itself. One thread applies, and each batch takes all proposals that arrived during the previous one.
 */
public final class StandaloneEngine implements ConsensusEngine, ApplyCost.Source {
    private static final Logger LOG = LoggerFactory.getLogger(StandaloneEngine.class);

    private static final int PENDING_MAX = 16_384;
    private static final int BATCH_MAX = 1024;

    private record Proposal(Bytes command, CompletableFuture<ProposalResult> result) {}

    private final NodeId self;
    private final int group;
    private final Membership membership;
    private final StateMachine machine;
    private final BlockingQueue<Proposal> pending = new LinkedBlockingQueue<>(PENDING_MAX);
    private final ExecutorService thread;
    private final SharedTask drain;
    private final ApplyCost cost = new ApplyCost();
    private final List<EngineListener> listeners = new CopyOnWriteArrayList<>();
    private volatile long applied;
    private volatile Optional<ConsensusError> failure = Optional.empty();

    public StandaloneEngine(NodeId self, int group, StateMachine machine) {
        this(self, group, machine, Executors.newSingleThreadExecutor(DaemonThreads.named("standalone-apply")));
    }

    StandaloneEngine(NodeId self, int group, StateMachine machine, ExecutorService thread) {
        this.thread = thread;
        this.drain = new SharedTask(thread, this::drain);
        this.self = self;
        this.group = group;
        this.membership = Membership.initial(List.of(Member.voter(self, "standalone")));
        this.machine = machine;
        this.applied = machine.lastApplied();
    }

    @Override
    public String name() {
        return "standalone";
    }

    @Override
    public Set<Capability> capabilities() {
        return Set.of();
    }

    @Override
    public void start() {
        // There is no log to recover.
    }

    @Override
    public synchronized CompletionStage<ProposalResult> propose(Bytes command) {
        Proposal proposal = new Proposal(command, new CompletableFuture<>());
        if (thread.isShutdown()) {
            refuse(proposal, new ConsensusError.Closed());
        } else if (pending.offer(proposal)) {
            drain.request();
        } else {
            refuse(proposal, new ConsensusError.Overloaded("pending writes", PENDING_MAX));
        }
        return proposal.result();
    }

    @Override
    public Optional<ApplyCost> applyCost() {
        return Optional.of(cost);
    }

    private static void refuse(Proposal proposal, ConsensusError error) {
        proposal.result().complete(new ProposalResult.Refused(error));
    }

    private void drain() {
        List<Proposal> batch = new ArrayList<>();
        while (pending.drainTo(batch, BATCH_MAX) > 0) {
            if (failure.isEmpty()) {
                apply(batch);
            } else {
                batch.forEach(proposal -> refuse(proposal, new ConsensusError.Closed()));
            }
            batch.clear();
        }
    }

    private void apply(List<Proposal> batch) {
        List<Decision> decisions = new ArrayList<>(batch.size());
        List<Bytes> results;
        try {
            long position = machine.lastApplied();
            for (Proposal proposal : batch) {
                decisions.add(new Decision(++position, 0, proposal.command()));
            }
            long began = System.nanoTime();
            results = machine.apply(decisions);
            cost.onBatch(decisions.size(), 0, System.nanoTime() - began);
            applied = position;
        } catch (RuntimeException | Error e) {
            fail(batch, e);
            return;
        }
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i)
                    .result()
                    .complete(new ProposalResult.Decided(decisions.get(i).position(), 0, results.get(i)));
        }
    }

    /**
     * Stops this engine after a failure of the store. Nothing more is applied, since the store's state is unknown until
     * it is reopened.
     */
    private void fail(List<Proposal> batch, Throwable thrown) {
        LOG.error("the store failed; nothing is written until a restart", thrown);
        ConsensusError error = errorOf(thrown);
        failure = Optional.of(error);
        batch.forEach(proposal -> proposal.result().complete(new ProposalResult.Unknown(error)));
        EngineEvent event =
                new EngineEvent(EngineEvent.Kind.FAILED, self, group, 0, applied, Optional.empty(), error.message());
        listeners.forEach(listener -> listener.onEvent(event));
    }

    private static ConsensusError errorOf(Throwable thrown) {
        if (thrown instanceof ConsensusException known && known.error() instanceof ConsensusError.Corrupt damage) {
            return damage;
        }
        return Shortage.of(thrown).isPresent()
                ? new ConsensusError.DiskFull("the store cannot write: " + thrown.getMessage())
                : new ConsensusError.StorageFailed("the store failed: " + thrown);
    }

    /** Ready at once in every read mode, since the only replica is always up to date. */
    @Override
    public CompletionStage<ReadResult> read(ReadMode mode) {
        return CompletableFuture.completedFuture(ReadResult.Ready.at(applied));
    }

    @Override
    public CompletionStage<Membership> changeMembership(MembershipChange change) {
        return unsupported();
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        return unsupported();
    }

    @Override
    public CompletionStage<Long> snapshot() {
        return unsupported();
    }

    private static <T> CompletionStage<T> unsupported() {
        return CompletableFuture.failedStage(
                new ConsensusError.Invalid("a standalone node has no log and no members").asException());
    }

    @Override
    public EngineStatus status() {
        Optional<ConsensusError> error = failure;
        long position = applied;
        return new EngineStatus(
                self,
                name(),
                error.isEmpty() ? EngineStatus.Health.RUNNING : EngineStatus.Health.FAILED,
                "standalone",
                error.isEmpty(),
                error.isEmpty() ? Optional.of(self) : Optional.empty(),
                0,
                position,
                position,
                0,
                membership,
                List.of(),
                error);
    }

    @Override
    public String explain() {
        return failure.isEmpty() ? "executes at once, without consensus" : "has stopped permanently: the store failed";
    }

    @Override
    public void addListener(EngineListener listener) {
        listeners.add(listener);
    }

    /** Applies the pending proposals, and refuses new ones. */
    @Override
    public void close() {
        synchronized (this) {
            thread.shutdown();
        }
        DaemonThreads.awaitTermination(thread);
    }
}
