package io.quorate.runtime.host.snapshot;

import io.quorate.runtime.host.loop.Supervisor;
import io.quorate.runtime.platform.Lanes;
import java.util.concurrent.TimeUnit;

/**
 * Repeats a failed snapshot, with exponential backoff. Until then, no snapshot begins by itself: each attempt may hold
 * up the state machine, or write most of the state. Used on the loop lane.
 */
final class SnapshotRetry {

    private static final long DELAY_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);
    private static final long DELAY_NANOS_MAX = TimeUnit.MINUTES.toNanos(2);

    private final Lanes lanes;
    private final Supervisor loop;
    private final Runnable retry;

    /** The last delay; 0 if the last snapshot has succeeded. */
    private long delayNanos;

    private boolean isWaiting;

    /** Counts the delays, so that the timer of a cancelled one does nothing. */
    private long delays;

    SnapshotRetry(Lanes lanes, Supervisor loop, Runnable retry) {
        this.lanes = lanes;
        this.loop = loop;
        this.retry = retry;
    }

    /** Whether a snapshot has failed, and none has succeeded since. */
    boolean isFailing() {
        return delayNanos > 0;
    }

    /** Whether a retry is scheduled. */
    boolean isWaiting() {
        return isWaiting;
    }

    void onFailure() {
        if (!isWaiting) {
            isWaiting = true;
            delayNanos = Math.max(DELAY_NANOS_MIN, Math.min(DELAY_NANOS_MAX, 2 * delayNanos));
            long delay = ++delays;
            lanes.loopAfter(delayNanos, () -> loop.onLoop(() -> onDelayOver(delay)));
        }
    }

    private void onDelayOver(long delay) {
        if (isWaiting && delay == delays) {
            isWaiting = false;
            retry.run();
        }
    }

    void onSuccess() {
        isWaiting = false;
        delayNanos = 0;
    }
}
