package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.EngineStatus.Health;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.apply.ApplyPipeline;
import io.quorate.runtime.host.link.LivenessProbes;
import io.quorate.runtime.host.loop.EffectBatch;
import io.quorate.runtime.host.snapshot.Snapshots;
import io.quorate.runtime.platform.Lanes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a replica's health, status, explanation and events. Written on the loop lane, and read by any thread.
 *
 * <p>The core's status is polled after a batch that produces an event or completes an operation, and while the replica
 * is asleep. A replica on its own also polls after a tick, and else at most once a millisecond. On a node with many
 * groups, most statuses would never be read. A replica there that knows a leader polls rarely by itself, and whoever
 * asks between two batches polls it.
 */
final class StatusBoard {

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long STATUS_AGE_NANOS = NANOS_PER_MILLI;
    private static final long EXPLANATION_AGE_NANOS = 500_000_000;
    private static final long DECIDED_EVERY_NANOS = 1_000_000_000;

    private final EngineSpec<?> spec;
    private final EngineContext context;
    private final Lanes clock;
    private final ProtocolCore<?> core;
    private final ApplyPipeline pipeline;
    private final Snapshots<?> snapshots;
    private final LivenessProbes<?> probes;
    private final Consumer<EngineEvent> listener;

    /** Runs a task between two batches, on the calling thread, and returns false during a batch. */
    private final Predicate<Runnable> betweenBatches;

    private final boolean isOnDemand;

    /** Whether the core's status was polled since its changes were published. */
    private boolean hasPolled;

    private volatile long statusNanos;
    private long explanationNanos;
    private long publishedDecided;
    private long publishedDecidedNanos;
    private StatusChanges changes;
    private volatile CoreStatus coreStatus;
    private volatile String quorum;
    private volatile Health health = Health.STARTING;
    private volatile Optional<ConsensusError> failure = Optional.empty();
    private volatile EngineStatus status;
    private volatile String explanation;
    private volatile long decided;
    private volatile long applied;

    /** Whether a batch has left it to those who ask to poll the core. */
    private volatile boolean isOutdated;

    /** Whether someone has asked for the status during a batch. */
    private volatile boolean isWanted;

    StatusBoard(
            EngineSpec<?> spec,
            EngineContext context,
            Lanes clock,
            ProtocolCore<?> core,
            ApplyPipeline pipeline,
            Snapshots<?> snapshots,
            LivenessProbes<?> probes,
            Predicate<Runnable> betweenBatches,
            Consumer<EngineEvent> listener) {
        this.betweenBatches = betweenBatches;
        this.isOnDemand = context.host().isPresent();
        this.probes = probes;
        this.spec = spec;
        this.context = context;
        this.clock = clock;
        this.core = core;
        this.pipeline = pipeline;
        this.snapshots = snapshots;
        this.listener = listener;
        this.coreStatus = core.status();
        this.changes = new StatusChanges(coreStatus);
        this.quorum = core.quorum();
        this.status = compose();
        this.explanation = "node " + context.self() + " is starting";
    }

    // ---- lifecycle ----

    void running() {
        health = Health.RUNNING;
        statusNanos = clock.nanoTime() - STATUS_AGE_NANOS;
        explanationNanos = clock.nanoTime() - EXPLANATION_AGE_NANOS;
        publishedDecidedNanos = statusNanos;
        CoreStatus begun = core.status();
        publishedDecided = begun.decided();
        changes = new StatusChanges(begun);
    }

    void failed(ConsensusError error) {
        failure = Optional.of(error);
        health = Health.FAILED;
        explanation = "node " + context.self() + " has stopped for good: " + error.message();
        status = compose();
    }

    void closed() {
        health = Health.CLOSED;
        explanation = "node " + context.self() + " is closed";
        status = compose();
    }

    boolean isRunning() {
        return health == Health.RUNNING;
    }

    /** The error for requests to a replica that has failed or is closed. */
    ConsensusError whyStopped() {
        return failure.orElseGet(ConsensusError.Closed::new);
    }

    // ---- the loop lane ----

    /** The core's status as of the last {@link #refresh}. */
    CoreStatus core() {
        return coreStatus;
    }

    /** The description of the quorum rule. May be called on any thread. */
    String quorum() {
        return quorum;
    }

    /**
     * Called after ticks, which may change a role or a leader without an event.
     *
     * @param haveSent whether they have caused a message, as they do at a follower that has given up its leader
     */
    void onTicks(boolean haveSent) {
        if (!waitsForDemand() || (haveSent && !coreStatus.leading())) {
            isWanted = true;
        }
    }

    private boolean waitsForDemand() {
        return isOnDemand && coreStatus.leader().isPresent();
    }

    /** Lets whoever awaits a transfer or a change of members find its result in the status. */
    void beforeOutcomes(EffectBatch<?> effects) {
        if (effects.completesOperation) {
            refresh(true);
        }
    }

    /**
     * Polls the core's status if it is needed now.
     *
     * @param changed whether to poll in any case, because the core has emitted events in the current batch or the
     *     replica is asleep
     */
    void refresh(boolean changed) {
        long now = clock.nanoTime();
        boolean isAsked = isWanted;
        if (changed || isAsked || now - statusNanos >= (waitsForDemand() ? EXPLANATION_AGE_NANOS : STATUS_AGE_NANOS)) {
            poll(now);
            if (changed || ((isAsked || !isOnDemand) && now - explanationNanos >= EXPLANATION_AGE_NANOS)) {
                explanationNanos = now;
                explanation = core.explain();
            }
        } else if (isOnDemand) {
            if (pipeline.decided() > decided) {
                decided = pipeline.decided();
            }
            if (pipeline.applied() != applied) {
                applied = pipeline.applied();
            }
            if (!isOutdated) {
                isOutdated = true;
            }
        }
    }

    private void poll(long nowNanos) {
        isWanted = false;
        statusNanos = nowNanos;
        coreStatus = core.status();
        quorum = core.quorum();
        decided = coreStatus.decided();
        applied = pipeline.applied();
        status = compose();
        isOutdated = false;
        hasPolled = true;
    }

    private EngineStatus compose() {
        CoreStatus now = coreStatus;
        boolean running = isRunning();
        return new EngineStatus(
                context.self(),
                spec.name(),
                health,
                running ? now.role() : "none",
                running && now.leading(),
                running ? now.leader() : Optional.empty(),
                now.epoch(),
                now.decided(),
                pipeline.applied(),
                snapshots.position(),
                now.membership(),
                inMillis(now.peers()),
                failure);
    }

    /** Converts each peer's time since the last contact from ticks to milliseconds. */
    private List<EngineStatus.Peer> inMillis(List<EngineStatus.Peer> peers) {
        long tickNanos = spec.tick().toNanos();
        List<EngineStatus.Peer> converted = new ArrayList<>(peers.size());
        for (EngineStatus.Peer peer : peers) {
            long ticks = probes.silentTicks(peer);
            long millis = ticks < 0 ? -1 : ticks * tickNanos / NANOS_PER_MILLI;
            converted.add(new EngineStatus.Peer(peer.id(), peer.matched(), millis));
        }
        return converted;
    }

    void publish(EngineEvent.Kind kind, long position, String detail) {
        CoreStatus now = coreStatus;
        listener.accept(
                new EngineEvent(kind, context.self(), context.group(), now.epoch(), position, now.leader(), detail));
    }

    /**
     * Publishes the events that the core emitted in one batch, and further events for the changes that its status
     * shows.
     */
    void publishAll(List<EffectBatch.Event> events) {
        for (EffectBatch.Event event : events) {
            if (changes.isNew(event.kind(), coreStatus)) {
                publish(event.kind(), event.position(), event.detail());
            }
        }
        if (hasPolled) {
            hasPolled = false;
            changes.publishChanges(coreStatus, (kind, detail) -> publish(kind, coreStatus.decided(), detail));
        }
        publishDecided();
    }

    /** Publishes one event for all decisions since the previous such event, at most once a second. */
    private void publishDecided() {
        long now = statusNanos;
        long decided = coreStatus.decided();
        if (decided > publishedDecided && now - publishedDecidedNanos >= DECIDED_EVERY_NANOS) {
            publish(EngineEvent.Kind.DECIDED, decided, "decided from " + (publishedDecided + 1) + " on");
            publishedDecided = decided;
            publishedDecidedNanos = now;
        }
    }

    // ---- any thread ----

    EngineStatus status() {
        if (!isOutdated
                || (clock.nanoTime() - statusNanos >= STATUS_AGE_NANOS && betweenBatches.test(this::pollIfRunning))) {
            return status;
        }
        return withPositions(status);
    }

    private void pollIfRunning() {
        if (isRunning()) {
            poll(clock.nanoTime());
        }
    }

    private EngineStatus withPositions(EngineStatus old) {
        // In this order, since the batch that is running raises the decided position first.
        long newApplied = Math.max(old.applied(), applied);
        long newDecided = Math.max(old.decided(), decided);
        if (clock.nanoTime() - statusNanos >= STATUS_AGE_NANOS) {
            isWanted = true;
        }
        return new EngineStatus(
                old.node(),
                old.engine(),
                old.health(),
                old.role(),
                old.leading(),
                old.leader(),
                old.epoch(),
                newDecided,
                newApplied,
                old.snapshotPosition(),
                old.membership(),
                old.peers(),
                old.failure());
    }

    /** See {@link HostedEngine#lastStatus}. */
    EngineStatus lastStatus() {
        return status;
    }

    long decided() {
        return decided;
    }

    private void explainIfRunning() {
        if (isRunning()) {
            explanation = core.explain();
        }
    }

    String explain(boolean isAsleep, boolean isStalled, @Nullable String peerDataLoss) {
        if (!isRunning()) {
            return explanation;
        }
        if (isOnDemand && !betweenBatches.test(this::explainIfRunning)) {
            isWanted = true;
        }
        long behind = decided - applied;
        return explanation
                + (behind > 0 ? "; " + behind + " decided positions wait to be applied" : "")
                + (isStalled ? "; its state machine makes no progress" : "")
                + (isAsleep ? "; asleep" : "")
                + (peerDataLoss == null ? "" : "; " + peerDataLoss);
    }
}
