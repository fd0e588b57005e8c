package io.quorate.runtime.host.request;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.apply.ApplyPipeline;
import io.quorate.runtime.host.apply.PendingProposal;
import io.quorate.runtime.host.loop.Counters;
import io.quorate.runtime.host.loop.Counters.Count;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.host.loop.LoopWork;
import io.quorate.runtime.host.loop.RequestEffect;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the requests of this node's clients and operators, from when they reach the core until they have an outcome.
 * Used on the loop lane; only the methods that create {@link LoopWork} may be called on any thread.
 *
 * @param <M> the core's messages
 */
public final class OpenRequests<M> implements RequestEffect.Handler {

    private final Loop<M> loop;
    private final ApplyPipeline pipeline;
    private final Counters counters;
    private final ProposalTable proposals;
    private final ReadTable reads;
    private final ReadLeases leases;
    private final RequestTable operations;
    private long lastId;
    private boolean leasesEnd;

    /**
     * The request that the linearizable reads of the current batch share; 0 if there is none yet. They all arrived
     * before it began, as {@link PendingReads} ensures, so its read index is fresh enough for each.
     */
    private long sharedReadId;

    public OpenRequests(
            Loop<M> loop, ApplyPipeline pipeline, Lanes lanes, Counters counters, Duration timeout, boolean hasLeases) {
        this.loop = loop;
        this.pipeline = pipeline;
        this.counters = counters;
        this.proposals = new ProposalTable(timeout);
        this.reads = new ReadTable(timeout);
        this.leases = new ReadLeases(lanes, hasLeases);
        this.operations = new RequestTable(timeout);
    }

    // ---- requests of callers ----

    public LoopWork propose(Bytes command, PendingProposal proposal) {
        return new LoopWork() {
            @Override
            public void run() {
                long id = nextId();
                counters.add(Count.PROPOSALS);
                proposals.add(id, proposal);
                loop.step(new Input.Proposed<>(id, command));
            }

            @Override
            public void refuse(ConsensusError why) {
                proposal.refuse(why);
            }
        };
    }

    public LoopWork propose(ProposalBatch batch) {
        return new LoopWork() {
            @Override
            public void run() {
                long id = lastId;
                counters.add(Count.PROPOSALS, batch.commands().size());
                // Register all proposals before the first step, so that all of them are failed if a
                // step stops the replica.
                for (PendingProposal proposal : batch.proposals()) {
                    proposals.add(nextId(), proposal);
                }
                for (Bytes command : batch.commands()) {
                    loop.step(new Input.Proposed<>(++id, command));
                }
            }

            @Override
            public void refuse(ConsensusError why) {
                batch.proposals().forEach(proposal -> proposal.refuse(why));
            }
        };
    }

    /** @param mode supplies the read mode; called only when the read is passed to the core */
    public LoopWork read(PendingReads.Batch batch, Supplier<ReadMode> mode) {
        return new LoopWork() {
            @Override
            public void run() {
                counters.add(Count.READS, batch.begin());
                beginRead(mode.get(), batch);
            }

            @Override
            public void refuse(ConsensusError why) {
                batch.complete(new ReadResult.Refused(why));
            }
        };
    }

    private void beginRead(ReadMode mode, PendingReads.Batch batch) {
        boolean isShared = mode instanceof ReadMode.Linearizable;
        if (isShared && sharedReadId != 0) {
            reads.add(sharedReadId, batch);
            return;
        }
        long id = nextId();
        sharedReadId = isShared ? id : sharedReadId;
        reads.add(id, batch);
        loop.step(new Input.ReadRequested<>(id, mode));
    }

    /** @param inEffect supplies the membership to return when the change is complete */
    public LoopWork changeMembership(
            MembershipChange change,
            long deadlineNanos,
            CompletableFuture<Membership> outcome,
            Supplier<Membership> inEffect) {
        return new LoopWork() {
            @Override
            public void run() {
                long id = nextId();
                operations.add(id, outcome, () -> outcome.complete(inEffect.get()), deadlineNanos);
                loop.step(new Input.MembershipRequested<>(id, change));
            }

            @Override
            public void refuse(ConsensusError why) {
                outcome.completeExceptionally(why.asException());
            }
        };
    }

    public LoopWork transferLeadership(NodeId target, long deadlineNanos, CompletableFuture<Void> outcome) {
        return new LoopWork() {
            @Override
            public void run() {
                long id = nextId();
                operations.add(id, outcome, () -> outcome.complete(null), deadlineNanos);
                loop.step(new Input.TransferRequested<>(id, target));
            }

            @Override
            public void refuse(ConsensusError why) {
                outcome.completeExceptionally(why.asException());
            }
        };
    }

    private long nextId() {
        lastId++;
        return lastId;
    }

    // ---- effects of the core ----

    /** Invalidates all reads that were released under a lease. */
    public void endLeases() {
        leases.end();
    }

    /**
     * Ends a batch, and executes the core's effects on requests, in order.
     *
     * @param leasesEnded whether the same batch of effects revoked all leases; this includes the leases of the reads in
     *     {@code requestEffects}
     */
    public void execute(List<RequestEffect> requestEffects, boolean leasesEnded) {
        sharedReadId = 0;
        leasesEnd = leasesEnded;
        for (RequestEffect effect : requestEffects) {
            effect.dispatch(this);
        }
    }

    @Override
    public void onDecided(long position, long epoch, @Nullable Bytes command) {
        counters.add(Count.POSITIONS_DECIDED);
        PendingProposal proposal = command == null ? null : proposals.decide(position, epoch);
        pipeline.add(position, epoch, command, proposal);
    }

    @Override
    public void onAssigned(long id, long position, long epoch) {
        proposals.assign(id, position, epoch);
    }

    @Override
    public void onAbandoned(ConsensusError why) {
        proposals.abandon(why);
    }

    @Override
    public void onRefused(long id, ConsensusError why) {
        proposals.refuse(id, why);
        reads.refuse(id, why);
        operations.fail(id, why);
    }

    @Override
    public void onAborted(long id, ConsensusError why) {
        operations.fail(id, why);
    }

    @Override
    public void onCompleted(long id) {
        operations.complete(id);
    }

    @Override
    public void onReadReleased(long id, long position) {
        reads.release(id, position, pipeline.applied());
    }

    @Override
    public void onLeasedReadReleased(long id, long position, long tick, long nanos) {
        BooleanSupplier lease = leasesEnd ? () -> false : leases.since(tick, nanos);
        reads.release(id, position, pipeline.applied(), lease);
    }

    @Override
    public void onJumped(long position) {
        pipeline.jumpTo(position);
        proposals.supersede(position);
        reads.applied(pipeline.applied());
    }

    // ---- timeouts, and results of the state machine ----

    /** Called when the state machine has applied {@code position} and reported all results up to it. */
    public void applied(long position) {
        proposals.applied(position);
        reads.applied(position);
    }

    /**
     * Records the time of a tick, from which read leases are measured. Call it before the core starts, and before each
     * tick.
     */
    public void ticked() {
        leases.ticked();
    }

    /** Fails the requests whose deadline has passed. */
    public void expire(long nowNanos) {
        proposals.expire(nowNanos);
        reads.expire(nowNanos);
        operations.expire(nowNanos);
    }

    public boolean isEmpty() {
        return proposals.isEmpty() && reads.isEmpty() && operations.isEmpty();
    }

    /**
     * Fails all requests.
     *
     * @param refusal the error for requests that had no effect
     * @param open the error for requests that may have had an effect
     */
    public void close(ConsensusError refusal, ConsensusError open) {
        leases.end();
        proposals.close(refusal, open);
        reads.close(refusal);
        operations.close(open);
    }
}
