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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a replica's health, status, explanation and events. Written on the loop lane, and read
 * by any thread. The core's status is polled at most once a millisecond, except after a batch of
 * the core's inputs that contains a tick, produces an event or completes an operation, and while
 * the replica is asleep.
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

    private long statusNanos;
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

    StatusBoard(
            EngineSpec<?> spec,
            EngineContext context,
            Lanes clock,
            ProtocolCore<?> core,
            ApplyPipeline pipeline,
            Snapshots<?> snapshots,
            LivenessProbes<?> probes,
            Consumer<EngineEvent> listener) {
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

    /** Forces the next {@link #refresh} to poll the core. */
    void invalidate() {
        statusNanos = clock.nanoTime() - STATUS_AGE_NANOS;
    }

    /** Lets whoever awaits a transfer or a change of members find its result in the status. */
    void beforeOutcomes(EffectBatch<?> effects) {
        if (effects.completesOperation) {
            refresh(true);
        }
    }

    /**
     * Polls the core's status if the cached one is too old.
     *
     * @param changed whether to poll in any case, because the core has emitted events in the
     *     current batch or the replica is asleep
     */
    void refresh(boolean changed) {
        long now = clock.nanoTime();
        if (now - statusNanos < STATUS_AGE_NANOS && !changed) {
            return;
        }
        statusNanos = now;
        coreStatus = core.status();
        quorum = core.quorum();
        status = compose();
        if (now - explanationNanos >= EXPLANATION_AGE_NANOS || changed) {
            explanationNanos = now;
            explanation = core.explain();
        }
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
                new EngineEvent(
                        kind,
                        context.self(),
                        context.group(),
                        now.epoch(),
                        position,
                        now.leader(),
                        detail));
    }

    /**
     * Publishes the events that the core emitted in one batch, and further events for the changes
     * that its status shows.
     */
    void publishAll(List<EffectBatch.Event> events) {
        for (EffectBatch.Event event : events) {
            if (changes.isNew(event.kind(), coreStatus)) {
                publish(event.kind(), event.position(), event.detail());
            }
        }
        changes.publishChanges(
                coreStatus, (kind, detail) -> publish(kind, coreStatus.decided(), detail));
        publishDecided();
    }

    /**
     * Publishes one event for all decisions since the previous such event, at most once a second.
     */
    private void publishDecided() {
        long now = clock.nanoTime();
        long decided = coreStatus.decided();
        if (decided > publishedDecided && now - publishedDecidedNanos >= DECIDED_EVERY_NANOS) {
            publish(
                    EngineEvent.Kind.DECIDED,
                    decided,
                    "decided from " + (publishedDecided + 1) + " on");
            publishedDecided = decided;
            publishedDecidedNanos = now;
        }
    }

    // ---- any thread ----

    EngineStatus status() {
        return status;
    }

    String explain(boolean isAsleep, boolean isStalled, @Nullable String peerDataLoss) {
        if (!isRunning()) {
            return explanation;
        }
        long behind = status.decided() - status.applied();
        return explanation
                + (behind > 0 ? "; " + behind + " decided positions wait to be applied" : "")
                + (isStalled ? "; its state machine makes no progress" : "")
                + (isAsleep ? "; asleep" : "")
                + (peerDataLoss == null ? "" : "; " + peerDataLoss);
    }
}
