package io.quorate.runtime.digest;

import io.quorate.api.EngineStatus;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.DigestInterval;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides when a replica begins a comparison by itself. The leader compares the states as often as their
 * {@link DigestCost} and the interval allow. A replica that has rejected a command compares the rejections a moment
 * later, which costs next to nothing, and the states at once if those differ. With an interval of zero, it begins none.
 *
 * <p>Invariant: a group that may sleep has no timer once its last change is compared.
 */
final class DigestSchedule implements ObservedStateMachine.Listener {

    private static final long LEADER_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(1_000);

    /** A follower waits longer, since the leader's comparison usually makes its own needless. */
    private static final long FOLLOWER_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** A state can change without a command, as in a restart, so an idle group is compared too. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The comparisons. Their stages complete on the loop lane. */
    interface Comparisons {
        EngineStatus status();

        /** Completes with whether the rejections differ. */
        CompletionStage<Boolean> compareRejections();

        CompletionStage<?> compareStates();
    }

    private final Comparisons comparisons;
    private final Samples samples;
    private final StateReader reader;
    private final Lanes lanes;
    private final NodeBudget budget;
    private final Duration interval;
    private final boolean maySleep;
    private final AtomicBoolean hasStateTimer = new AtomicBoolean();
    private final AtomicBoolean hasRejectionTimer = new AtomicBoolean();
    private volatile boolean hasChanged;
    private volatile boolean isRunning;

    /** From when on differing rejections may cut the rest short again. Loop lane only. */
    private long nextHurryNanos;

    DigestSchedule(
            Comparisons comparisons,
            Samples samples,
            StateReader reader,
            Lanes lanes,
            NodeBudget budget,
            Duration interval,
            boolean maySleep) {
        this.comparisons = comparisons;
        this.samples = samples;
        this.reader = reader;
        this.lanes = lanes;
        this.budget = budget;
        this.interval = interval;
        this.maySleep = maySleep;
        this.nextHurryNanos = lanes.nanoTime();
    }

    void start() {
        isRunning = !interval.isZero();
        if (!maySleep || hasChanged) {
            startStateTimer();
        }
        watchRejections();
    }

    void stop() {
        isRunning = false;
    }

    @Override
    public void onProgress() {
        if (!hasChanged) {
            hasChanged = true;
        }
        startStateTimer();
    }

    private void startStateTimer() {
        if (isRunning && !hasStateTimer.get() && !hasStateTimer.getAndSet(true)) {
            lanes.loopAfter(DigestInterval.MIN.toNanos(), this::onStateTimer);
        }
    }

    private void onStateTimer() {
        long now = lanes.nanoTime();
        DigestCost cost = reader.cost();
        boolean isWanted = hasChanged || (!maySleep && now - cost.endNanos() >= IDLE_NANOS);
        if (!isWanted || !leads()) {
            endStateTimer();
        } else if (cost.restLeftNanos(interval, now) > 0) {
            lanes.loopAfter(cost.restLeftNanos(interval, now), this::onStateTimer);
        } else {
            lanes.loopAfter(budget.reserveDigestTurn(cost.turnNanos(), now), this::compareStates);
        }
    }

    private void compareStates() {
        if (isRunning) {
            hasChanged = false;
            comparisons.compareStates().whenComplete((done, failure) -> endStateTimer());
        }
    }

    private void endStateTimer() {
        hasStateTimer.set(false);
        if (!maySleep || (hasChanged && leads())) {
            startStateTimer();
        }
    }

    private boolean hasPeers() {
        EngineStatus status = comparisons.status();
        return isRunning
                && status.failure().isEmpty()
                && status.membership().members().size() > 1;
    }

    private boolean leads() {
        return hasPeers() && comparisons.status().leading();
    }

    @Override
    public void onRejection() {
        if (isRunning && !hasRejectionTimer.get() && !hasRejectionTimer.getAndSet(true)) {
            long rejected = samples.newestRejection();
            lanes.loopAfter(
                    comparisons.status().leading() ? LEADER_DELAY_NANOS : FOLLOWER_DELAY_NANOS,
                    () -> onRejectionTimer(rejected));
        }
    }

    private void onRejectionTimer(long rejected) {
        if (!hasPeers()) {
            hasRejectionTimer.set(false);
        } else if (samples.answered() >= rejected) {
            watchRejections();
        } else {
            comparisons.compareRejections().whenComplete((differ, failure) -> {
                if (failure == null && differ) {
                    hurry();
                }
                watchRejections();
            });
        }
    }

    private void watchRejections() {
        hasRejectionTimer.set(false);
        if (samples.newestRejection() > samples.answered()) {
            onRejection();
        }
    }

    /** Compares the states without waiting for the rest, but at most once in each. */
    private void hurry() {
        long now = lanes.nanoTime();
        if (now - nextHurryNanos >= 0) {
            DigestCost cost = reader.cost();
            nextHurryNanos = now + cost.restNanos(interval) + budget.reserveDigestTurn(cost.turnNanos(), now);
            comparisons.compareStates();
        }
    }
}
