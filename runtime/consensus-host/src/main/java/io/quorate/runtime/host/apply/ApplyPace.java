package io.quorate.runtime.host.apply;

import io.quorate.runtime.platform.Lanes;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Delays apply batches that no request is waiting for, so that they grow larger. Each batch has a fixed cost. Without
 * the delay, a follower would pay it for every write, just when the next write needs the CPU. Under a heavy load, the
 * gap grows with the time that batches take. Used on the loop lane.
 *
 * <p>Invariant: a batch is delayed by at most {@link #GAP_NANOS_MAX}, and not at all after an idle period.
 */
public final class ApplyPace {

    static final long GAP_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(5);
    static final long GAP_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(20);

    /** Within its bounds, the gap is this many times as long as the last batch took. */
    private static final int GAP_FACTOR = 10;

    /** After a batch with fewer decisions, the load is too light for a longer gap to pay. */
    private static final int HEAVY_DECISIONS = 16;

    /** A batch with this many decisions is large enough to be applied at once. */
    static final int FULL_DECISIONS = 512;

    static final long FULL_BYTES = 256 << 10;

    /** How long {@link #hurry} lasts: enough for a command to be decided within one site. */
    static final long HURRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Lanes lanes;
    private final Consumer<Runnable> onLoop;
    private long gapNanos = GAP_NANOS_MIN;
    private long nextNanos;

    /** Until when no batch is delayed. Any thread may write it. */
    private volatile long hurryEndNanos;

    /** Whether a wake-up timer is pending. */
    private boolean armed;

    /** @param onLoop runs an action on the loop lane, as part of a batch of the {@code CoreLoop} */
    public ApplyPace(Lanes lanes, Consumer<Runnable> onLoop) {
        this.lanes = lanes;
        this.onLoop = onLoop;
        this.nextNanos = lanes.nanoTime();
        this.hurryEndNanos = nextNanos;
    }

    /**
     * Delays no batch for a moment, since a caller waits whom the engine does not know. Any thread may call this.
     *
     * @param linkNanos how much longer a command may take because of long links
     * @return whether a batch may be delayed at present, so that the caller must wake the loop
     */
    public boolean hurry(long linkNanos) {
        long now = lanes.nanoTime();
        boolean wasPaced = now - hurryEndNanos >= 0;
        hurryEndNanos = now + HURRY_NANOS + linkNanos;
        return wasPaced;
    }

    /** Runs an action on the loop lane, after which the pipeline advances. Any thread may call this. */
    void onLoop(Runnable action) {
        onLoop.accept(action);
    }

    /** Records how long a batch took, with its wait for a thread. */
    void onBatch(long decisions, long nanos) {
        long wantedNanos = decisions < HEAVY_DECISIONS ? 0 : GAP_FACTOR * nanos;
        gapNanos = Math.max(GAP_NANOS_MIN, Math.min(GAP_NANOS_MAX, wantedNanos));
    }

    /** Whether a batch of this size should be delayed. If so, a timer wakes the loop lane when the delay is over. */
    boolean holds(int decisions, long bytes) {
        long left = nextNanos - lanes.nanoTime();
        if (left <= 0) {
            nextNanos = lanes.nanoTime() + gapNanos;
            return false;
        }
        if (decisions >= FULL_DECISIONS || bytes >= FULL_BYTES || hurryEndNanos - lanes.nanoTime() > 0) {
            return false;
        }
        if (!armed) {
            armed = true;
            lanes.loopAfter(left, () -> onLoop.accept(() -> armed = false));
        }
        return true;
    }
}
