package io.quorate.runtime.session;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Alarm;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Waits for the group's first timer. When that is due, the leader proposes a {@link ContextCommand.Fire}; until then,
 * nothing is written or sent. The table decides what fires, so a repeated or needless proposal does no harm.
 * Thread-safe.
 */
final class TimerWatch {

    /** The most timers that fire at one position, so that commands get their turn in between. */
    static final int FIRED_MAX = 256;

    /** How long a follower leaves a due timer to the leader, before it wakes the group. */
    private static final long PATIENCE_MILLIS = 1_000;

    private static final long RETRY_MILLIS = 50;

    /** A scheduled task cannot be cancelled, so none is scheduled further ahead than this. */
    private static final long SLEEP_MILLIS_MAX = 60_000;

    private final ConsensusEngine engine;
    private final ReplicatedContext context;
    private final PeerClocks clocks;
    private final Lanes lanes;
    private final Alarm alarm;

    /** The due time that the alarm is set for. */
    private volatile long watchedMillis = TimerTable.NEVER;

    private volatile boolean isFiring;

    TimerWatch(ConsensusEngine engine, ReplicatedContext context, PeerClocks clocks, Lanes lanes) {
        this.engine = engine;
        this.context = context;
        this.clocks = clocks;
        this.lanes = lanes;
        this.alarm = new Alarm(lanes, this::check);
    }

    void onFirstDue() {
        if (context.firstDueMillis() < watchedMillis) {
            alarm.ringWithin(0);
        }
    }

    /** Called when the leader, or the estimate of the time, may have changed. */
    void onGroupChanged() {
        if (context.firstDueMillis() != TimerTable.NEVER) {
            alarm.ringWithin(0);
        }
    }

    private void check() {
        // Reset first, so that a timer that is set meanwhile rings the alarm again.
        watchedMillis = TimerTable.NEVER;
        long due = context.firstDueMillis();
        watchedMillis = due;
        EngineStatus status = engine.status();
        if (due == TimerTable.NEVER || isFiring || hasStopped(status)) {
            return;
        }
        long now = lanes.nanoTime();
        Optional<ContextCommand.Stamp> stamp = clocks.stamp(status, now);
        long overdue = stamp.map(ContextCommand.Stamp::timeMillis).orElseGet(clocks::guess) - due;
        long patience = status.leading() ? 0 : PATIENCE_MILLIS;
        if (overdue < patience) {
            sleep(patience - overdue);
            return;
        }
        // Any message wakes a sleeping group, which then notices if it lacks a leader.
        clocks.poll(status.membership(), now);
        if (!status.leading()) {
            sleep(overdue);
        } else if (stamp.isPresent()) {
            fire(stamp.get());
        } else {
            sleep(RETRY_MILLIS);
        }
    }

    private static boolean hasStopped(EngineStatus status) {
        return status.health() == EngineStatus.Health.FAILED || status.health() == EngineStatus.Health.CLOSED;
    }

    private void fire(ContextCommand.Stamp stamp) {
        isFiring = true;
        engine.propose(new ContextCommand.Fire(stamp, FIRED_MAX).encode()).thenAccept(result -> {
            isFiring = false;
            sleep(result instanceof ProposalResult.Decided ? 0 : RETRY_MILLIS);
        });
    }

    private void sleep(long millis) {
        alarm.ringWithin(TimeUnit.MILLISECONDS.toNanos(Math.min(millis, SLEEP_MILLIS_MAX)));
    }
}
