package io.quorate.runtime.host.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.Input;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.MessageCodec;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.apply.ApplyPipeline;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.host.loop.EffectBatch;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.host.loop.LoopWork;
import io.quorate.runtime.platform.Lanes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots of a replica: those that it takes, sends and receives. Used on the loop lane.
 *
 * @param <M> the core's messages
 */
public final class Snapshots<M> implements SnapshotTaker.Host, SnapshotReceiver.Host {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    /** How much the log may grow while new snapshots are postponed because a peer is fetching a snapshot. */
    static final long POSTPONED_BYTES_MAX = 512 << 20;

    /** A state counts as small, and takes no turns, while its snapshot and the log since are below this. */
    static final long SMALL_BYTES = 1 << 20;

    private record AcceptedOffer(NodeId from, SnapshotInfo snapshot) {}

    private final EngineContext context;
    private final MessageCodec<M> codec;
    private final ProtocolCore<M> core;
    private final EffectBatch<M> effects;
    private final ApplyPipeline pipeline;
    private final Loop<M> loop;
    private final SnapshotStore store;
    private final SnapshotTaker taker;
    private final SnapshotSender<M> sender;
    private final SnapshotReceiver receiver;
    private final Permits.Holder receiving;
    private final Permits.Holder sending;
    private final List<AcceptedOffer> accepted = new ArrayList<>();
    private final SnapshotSchedule schedule = new SnapshotSchedule();
    private final SnapshotRetry retry;
    private final SnapshotTurns turns;
    private volatile boolean isStopped;

    /** Whether the core or a retry has requested a snapshot that has not started yet. */
    private boolean wanted;

    /** The size of the log when a peer began to fetch a snapshot while no other peer was fetching. */
    private long fetchedFromBytes;

    public Snapshots(
            EngineContext context,
            MessageCodec<M> codec,
            Lanes lanes,
            ProtocolCore<M> core,
            EffectBatch<M> effects,
            ApplyPipeline pipeline,
            Outbox<M> outbox,
            Loop<M> loop,
            SnapshotBudget budget) {
        this.context = context;
        this.codec = codec;
        this.core = core;
        this.effects = effects;
        this.pipeline = pipeline;
        this.loop = loop;
        this.store = context.storage().snapshots(context.group());

        this.receiving = budget.receiving();
        this.sending = budget.sending();
        this.taker = new SnapshotTaker(context.stateMachine(), store, lanes, this, budget.taking(), budget.progress());
        this.sender = new SnapshotSender<>(store, lanes, outbox, context, loop, sending);
        this.turns = new SnapshotTurns(context.self(), () -> core.status().membership(), lanes, outbox, loop);
        this.retry = new SnapshotRetry(lanes, loop, () -> wanted = true);
        this.receiver = new SnapshotReceiver(
                context.stateMachine(),
                store,
                lanes,
                outbox,
                context.transport().transfers(),
                this);
    }

    /** The position of the current snapshot, 0 if there is none. */
    public long position() {
        return taker.position();
    }

    /** Restores the core, and the state machine if it is behind, from the current snapshot, if there is one. */
    public void recover() {
        store.current().ifPresent(this::recoverFrom);
    }

    private void recoverFrom(SnapshotInfo snapshot) {
        taker.currentIs(snapshot);
        if (context.stateMachine().lastApplied() < snapshot.position()) {
            if (store.isDamaged()) {
                throw new ConsensusError.Corrupt(
                                "the snapshot at position " + snapshot.position(),
                                0,
                                "it is damaged, and the state machine needs it")
                        .asException();
            }
            try {
                SnapshotReceiver.restore(context.stateMachine(), store, snapshot);
            } catch (IOException e) {
                throw new ConsensusException(
                        new ConsensusError.StorageFailed(
                                "the snapshot at " + snapshot.position() + " cannot be read: " + e.getMessage()),
                        e);
            } catch (ConsensusException | InvariantViolation e) {
                throw e;
            } catch (RuntimeException e) {
                Throwable cause = FutureFailure.of(e);
                throw new ConsensusException(SnapshotReceiver.why(snapshot, cause), cause);
            }
        }
        core.restore(snapshot);
    }

    // ---- requests, ticks and effects ----

    /** Takes a snapshot for a caller, and completes {@code outcome} with its position. */
    public LoopWork take(CompletableFuture<Long> outcome) {
        return new LoopWork() {
            @Override
            public void run() {
                begin(outcome);
            }

            @Override
            public boolean isRequest() {
                return false;
            }

            @Override
            public void refuse(ConsensusError why) {
                outcome.completeExceptionally(why.asException());
            }
        };
    }

    /** As {@link #take}, but waits for its turn, and leaves a failed snapshot to its retry. */
    public void takeUnlessFailing(CompletableFuture<Long> outcome) {
        if (retry.isWaiting()) {
            outcome.completeExceptionally(
                    new ConsensusError.StorageFailed("the last snapshot has failed").asException());
        } else if (hasTurn()) {
            begin(outcome);
        } else {
            taker.await(outcome);
        }
    }

    private boolean hasTurn() {
        return taker.isBusy() || isSmall() || turns.tryTake();
    }

    private boolean isSmall() {
        return taker.writtenBytes() + schedule.grownBytes() < SMALL_BYTES;
    }

    private void begin(@Nullable CompletableFuture<Long> outcome) {
        turns.stopWaiting();
        if (!taker.isBusy() && !isSmall()) {
            turns.onCaptureBegun();
        }
        taker.take(outcome);
    }

    /** Of the snapshot that is being taken, or of an install ahead of it. Any thread may ask. */
    public Optional<OperationProgress> progress() {
        long ahead = receiver.restoreTicks();
        return taker.progress().map(own -> Progress.behind(own, Progress.WAITS_FOR_STATE, ahead));
    }

    /** Whether a peer's snapshot has arrived whole, and is being stored or restored. */
    public boolean isInstalling() {
        return receiver.isInstalling();
    }

    /**
     * Whether this replica's snapshots need no ticks: none is waiting to start, and none is being sent or received.
     * Writing a snapshot needs no ticks.
     */
    public boolean isIdle() {
        return !wanted && sender.isIdle() && receiver.isIdle();
    }

    public void onTick(long nowNanos) {
        schedule.onTick(nowNanos);
        sender.onTick();
        receiver.poll();
    }

    /**
     * Executes the snapshot effects in the protocol core's current batch of effects, and starts a snapshot if one is
     * due.
     *
     * @param logBytes the total size of all log records so far
     */
    public void flush(long logBytes) {
        for (EffectBatch.SnapshotOffer<M> offer : effects.offers) {
            SnapshotInfo current = taker.current();
            if (current == null) {
                throw Invariant.violation("a snapshot is offered, and there is none");
            }
            sender.offer(offer.to(), current, codec.encode(offer.message()));
            wanted |= store.isUnfitForPeers();
        }
        accepted.forEach(offer -> receiver.accept(offer.from(), offer.snapshot()));
        accepted.clear();
        releaseUnusedPermits();
        schedule.logIs(logBytes);
        boolean isFetched = sender.isFetched();
        fetchedFromBytes = isFetched ? fetchedFromBytes : logBytes;
        // Postpone new snapshots while a peer is fetching: they would compete for the disk, and an
        // aborted transfer could not resume from a replaced snapshot.
        boolean isPostponed = isFetched && logBytes - fetchedFromBytes < POSTPONED_BYTES_MAX;
        if (isPostponed) {
            schedule.restart();
        }
        if (!taker.isCapturing()) {
            turns.onCaptureEnded();
        }
        beginIfDue(isPostponed);
    }

    private void beginIfDue(boolean isPostponed) {
        wanted = (wanted || effects.snapshotWanted) && !retry.isWaiting();
        boolean mayBegin = (wanted || isDue()) && !isPostponed && !sender.isExportNeeded();
        if (!mayBegin && !(wanted && taker.isBusy()) && !taker.isAwaited()) {
            turns.stopWaiting();
        } else if (hasTurn()) {
            wanted = false;
            begin(null);
            schedule.restart();
        }
    }

    private void releaseUnusedPermits() {
        if (!receiver.isReceiving()) {
            receiving.release();
        }
        if (!sender.isSending()) {
            sending.release();
        }
    }

    /**
     * Whether the log has grown enough for a new snapshot. Always false while a snapshot is being written, because a
     * request would then share that snapshot, which lacks the newest records.
     */
    private boolean isDue() {
        return !taker.isBusy() && !retry.isWaiting() && schedule.isDue(taker.writtenBytes());
    }

    // ---- messages of other hosts ----

    /**
     * Decodes a snapshot message.
     *
     * @return the task that handles the message, which the caller runs at once
     * @throws IllegalArgumentException if the message is malformed or of another kind
     */
    public Runnable read(NodeId from, int kind, Bytes payload) {
        return switch (kind) {
            case HostMessages.OFFER -> {
                HostMessages.Offer offer = HostMessages.readOffer(payload);
                M announcement = codec.decode(offer.announcement());
                yield () -> offered(from, announcement, offer.snapshot());
            }
            case HostMessages.FETCH -> {
                HostMessages.Fetch fetch = HostMessages.readFetch(payload);
                yield () -> sender.onFetch(from, fetch);
            }
            case HostMessages.CHUNK -> {
                HostMessages.Chunk chunk = HostMessages.readChunk(payload);
                yield () -> receiver.onChunk(from, chunk);
            }
            case HostMessages.RECEIVED -> {
                long position = HostMessages.readPosition(payload);
                if (position == SnapshotTurns.NO_POSITION) {
                    yield () -> turns.onPeerEnded(from);
                }
                yield () -> sender.onEnd(from, position, true);
            }
            case HostMessages.DECLINED -> {
                long position = HostMessages.readPosition(payload);
                if (position == SnapshotTurns.NO_POSITION) {
                    yield () -> turns.onPeerBegun(from);
                }
                yield () -> {
                    sender.onEnd(from, position, false);
                    receiver.cancel(from, position);
                };
            }
            default -> throw new IllegalArgumentException("kind " + kind);
        };
    }

    private void offered(NodeId from, M announcement, SnapshotInfo snapshot) {
        if (receiver.isBusyWithOther(from) || (receiver.isIdle() && !receiving.tryAcquire())) {
            receiver.decline(from, snapshot.position());
            return;
        }
        effects.beginOffer();
        loop.step(new Input.SnapshotOffered<>(from, announcement, snapshot));
        if (effects.endOffer()) {
            accepted.add(new AcceptedOffer(from, snapshot));
        } else {
            receiver.decline(from, snapshot.position());
        }
    }

    // ---- callbacks of SnapshotTaker and SnapshotReceiver ----

    @Override
    public void onLoop(Runnable action) {
        loop.onLoop(action);
    }

    @Override
    public Bytes headerFor(long position) {
        Invariant.check(
                position <= pipeline.decided(),
                "the state is at position %d, and only %d is decided",
                position,
                pipeline.decided());
        return core.snapshotHeader(position);
    }

    @Override
    public void snapshotTaken(SnapshotInfo snapshot) {
        retry.onSuccess();
        sender.onReplaced();
        effects.event(
                EngineEvent.Kind.SNAPSHOT_TAKEN, snapshot.position(), "snapshot of " + taker.writtenBytes() + " bytes");
        loop.step(new Input.SnapshotTaken<>(snapshot));
    }

    @Override
    public void snapshotUnneeded() {
        if (retry.isFailing()) {
            retry.onSuccess();
            effects.event(EngineEvent.Kind.SNAPSHOT_TAKEN, position(), "the stored snapshot is current");
        }
    }

    @Override
    public void snapshotFailed(ConsensusError why, Throwable cause) {
        if (isStopped) {
            return;
        }
        effects.event(
                why instanceof ConsensusError.DiskFull
                        ? EngineEvent.Kind.SNAPSHOT_LACKS_SPACE
                        : EngineEvent.Kind.SNAPSHOT_FAILED,
                pipeline.applied(),
                why.message());
        boolean needsStack = !retry.isWaiting() && !(why instanceof ConsensusError.DiskFull);
        LOG.warn("node {}, group {}: {}", context.self(), context.group(), why.message(), needsStack ? cause : null);
        retry.onFailure();
    }

    @Override
    public void snapshotInstalled(NodeId from, SnapshotInfo snapshot) {
        taker.currentIs(snapshot);
        accepted.removeIf(offer -> offer.snapshot().position() <= snapshot.position());
        pipeline.restoredTo(snapshot.position());
        // Skip to the snapshot's position through the queue of effects, not at once, so that the
        // decisions queued earlier in this batch are handled first.
        effects.jumpTo(snapshot.position());
        effects.event(
                EngineEvent.Kind.SNAPSHOT_INSTALLED,
                snapshot.position(),
                "snapshot of " + snapshot.size() + " bytes from node " + from);
        loop.step(new Input.SnapshotInstalled<>(from, snapshot));
    }

    @Override
    public void stateMachineFailed(ConsensusError why, Throwable cause) {
        if (!isStopped) {
            loop.onLoop(() -> loop.stopFor(new ConsensusException(why, cause)));
        }
    }

    // ---- stopping ----

    /** Cancels snapshots and fails their requests, because the replica has failed or is closed. */
    public void refuseAll(ConsensusError why) {
        accepted.clear();
        receiving.close();
        sending.close();
        taker.stop();
        taker.refuseAll(why);
    }

    /** Cancels the snapshot that is being written. May be called on any thread. */
    public void stop() {
        isStopped = true;
        taker.stop();
    }

    /** Frees all resources. Call it after the lanes are closed. */
    public void close() {
        taker.close();
        sender.close();
        receiver.close();
    }
}
