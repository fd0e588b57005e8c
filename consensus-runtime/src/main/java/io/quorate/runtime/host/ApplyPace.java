package io.quorate.runtime.host;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Delays apply batches that no caller is waiting for, so that they grow larger. Each batch has a
 * fixed cost. Without the delay, a follower would pay it for every write, just when the next write
 * needs the CPU. Used on the loop lane.
 *
 * <p>Invariant: a batch is delayed by at most {@link #GAP_NANOS}, and not at all after an idle
 * period.
 */
final class ApplyPace {

    static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A batch with this many decisions is large enough to be applied at once. */
    static final int FULL_DECISIONS = 256;

    static final long FULL_BYTES = 64 << 10;

    private final Lanes lanes;
    private final Consumer<Runnable> onLoop;
    private long nextNanos;

    /** Whether a wake-up timer is pending. */
    private boolean armed;

    /**
     * @param onLoop runs an action on the loop lane, as part of a batch of the {@link CoreLoop}
     */
    ApplyPace(Lanes lanes, Consumer<Runnable> onLoop) {
        this.lanes = lanes;
        this.onLoop = onLoop;
        this.nextNanos = lanes.nanoTime();
    }

    /**
     * Whether a batch of this size should be delayed. If so, a timer wakes the loop lane when the
     * delay is over.
     */
    boolean holds(int decisions, long bytes) {
        long left = nextNanos - lanes.nanoTime();
        if (left <= 0) {
            nextNanos = lanes.nanoTime() + GAP_NANOS;
            return false;
        }
        if (decisions >= FULL_DECISIONS || bytes >= FULL_BYTES) {
            return false;
        }
        if (!armed) {
            armed = true;
            lanes.loopAfter(left, () -> onLoop.accept(() -> armed = false));
        }
        return true;
    }
}
