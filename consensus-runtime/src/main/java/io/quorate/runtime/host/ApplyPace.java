package io.quorate.runtime.host;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Spaces the batches of a state machine for whose results nobody waits. A batch has a fixed cost,
 * which a follower would otherwise pay for each single write, while the next write needs the
 * processor. Used on the loop lane.
 *
 * <p>Invariant: a batch is held for at most {@link #GAP_NANOS}, and not at all after a pause.
 */
final class ApplyPace {

    static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A batch of this size gains nothing from waiting. */
    static final int FULL_DECISIONS = 256;

    static final long FULL_BYTES = 64 << 10;

    private final Lanes lanes;
    private final Consumer<Runnable> onLoop;
    private long nextNanos;

    /** Whether there is a timer. */
    private boolean armed;

    /**
     * @param onLoop runs an action in a batch of the loop lane
     */
    ApplyPace(Lanes lanes, Consumer<Runnable> onLoop) {
        this.lanes = lanes;
        this.onLoop = onLoop;
        this.nextNanos = lanes.nanoTime();
    }

    /** Whether a batch of this size is to wait. The loop lane is then woken in time. */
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
