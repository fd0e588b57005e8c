package io.quorate.runtime.host;

import io.quorate.api.EngineContext;
import io.quorate.api.EngineEvent;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.apply.ApplyPipeline;
import io.quorate.runtime.host.apply.GuardedStateMachine;
import io.quorate.runtime.host.loop.EffectBatch;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.host.loop.Sleep;
import io.quorate.runtime.host.snapshot.Snapshots;
import io.quorate.runtime.platform.Lanes;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that work waits for a state machine that makes no progress, and keeps leadership away from it. Used on the
 * loop lane.
 *
 * <p>After half the timeout, the core is told, and declines to lead. After the whole timeout, the state machine has
 * <em>stalled</em>: that is reported, and a leader hands over. So if all replicas hang on one command, the followers
 * decline before the leader asks, and no election takes place.
 *
 * <p>Each stall that ends doubles the timeout for a while, so leadership soon stops moving between state machines that
 * are merely slow. Time is counted in ticks, which a paused process misses.
 *
 * @param <M> the core's messages
 */
final class StallWatch<M> {

    private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);

    private static final long TIMEOUT_NANOS_MIN = TimeUnit.SECONDS.toNanos(5);

    /** The limit of the doubling, and the timeout for installing a snapshot. */
    private static final long LONG_TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** How long after the last stall the timeout returns to its usual length. */
    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(10);

    private static final long HAND_OVER_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The interval of the checks while the replica sleeps, and so gets no ticks. */
    private static final long ASLEEP_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The parts of the replica that are watched or told.
     *
     * @param handOver starts to transfer leadership, if this replica leads
     */
    record Parts<M>(
            GuardedStateMachine state,
            ApplyPipeline pipeline,
            Snapshots<M> snapshots,
            Loop<M> loop,
            EffectBatch<M> effects,
            Runnable handOver) {}

    private final EngineContext context;
    private final Lanes lanes;
    private final Parts<M> parts;
    private final long usualTimeoutNanos;

    private long raisedTimeoutNanos;
    private long resumedNanos;
    private long seenSteps;
    private long waitedNanos;
    private long handOverNanos;
    private boolean isDeclining;
    private boolean isTimerArmed;
    private volatile boolean isStalled;

    StallWatch(EngineContext context, Lanes lanes, Parts<M> parts) {
        this.context = context;
        this.lanes = lanes;
        this.parts = parts;
        this.usualTimeoutNanos =
                Math.max(TIMEOUT_NANOS_MIN, context.limits().proposalTimeout().toNanos() / 2);
    }

    /** May be called on any thread. */
    boolean isStalled() {
        return isStalled;
    }

    /** Checks the state machine, after the replica has run for this long since the last check. */
    void onElapsed(long nanos) {
        long steps = parts.state.steps();
        boolean isStanding = steps == seenSteps && isAwaited();
        seenSteps = steps;
        waitedNanos = isStanding ? waitedNanos + nanos : 0;
        if (isDeclining != (waitedNanos >= usualTimeoutNanos / 2)) {
            isDeclining = !isDeclining;
            parts.loop.step(new Input.ApplyStalled<>(isDeclining));
        }
        if (isStalled && !isStanding) {
            resume();
        } else if (isDeclining && !isStalled && waitedNanos >= timeoutNanos()) {
            stall();
        }
        if (isStalled && waitedNanos >= handOverNanos) {
            handOverNanos = waitedNanos + HAND_OVER_NANOS;
            parts.handOver.run();
        }
    }

    private boolean isAwaited() {
        return (parts.pipeline.isBusy() || parts.pipeline.hasTask() || parts.snapshots.isInstalling())
                && !parts.state.isClosed();
    }

    private long timeoutNanos() {
        if (parts.snapshots.isInstalling()) {
            return Math.max(usualTimeoutNanos, LONG_TIMEOUT_NANOS);
        }
        boolean isRaised = lanes.nanoTime() - resumedNanos < FORGET_NANOS;
        return Math.max(usualTimeoutNanos, isRaised ? raisedTimeoutNanos : 0);
    }

    private void stall() {
        isStalled = true;
        handOverNanos = 0;
        raisedTimeoutNanos = Math.min(LONG_TIMEOUT_NANOS, 2 * timeoutNanos());
        long applied = parts.pipeline.applied();
        String what = "the state machine has made no progress for "
                + TimeUnit.NANOSECONDS.toSeconds(waitedNanos)
                + " s after position "
                + applied;
        parts.effects.event(EngineEvent.Kind.APPLY_STALLED, applied, what);
        LOG.warn("node {}, group {}: {}", context.self(), context.group(), what, parts.state.stack());
    }

    private void resume() {
        isStalled = false;
        resumedNanos = lanes.nanoTime();
        String what = "the state machine makes progress again";
        parts.effects.event(EngineEvent.Kind.APPLY_RESUMED, parts.pipeline.applied(), what);
        LOG.info("node {}, group {}: {}", context.self(), context.group(), what);
    }

    /** Goes on checking while the replica sleeps. Called after each batch. */
    void endBatch(Sleep sleep) {
        if (sleep.isAsleep() && !isTimerArmed && (isDeclining || isAwaited())) {
            isTimerArmed = true;
            lanes.loopAfter(ASLEEP_NANOS, () -> parts.loop.onLoop(() -> onTimer(sleep)));
        }
    }

    private void onTimer(Sleep sleep) {
        isTimerArmed = false;
        if (sleep.isAsleep()) {
            boolean wasDeclining = isDeclining;
            onElapsed(ASLEEP_NANOS);
            if (isDeclining != wasDeclining) {
                // Only the reply to a heartbeat tells the leader whether this node would lead.
                sleep.onRequest();
            }
        }
    }
}
