package io.quorate.runtime.session;

import io.quorate.runtime.admission.AdmissionQueue;
import io.quorate.runtime.platform.Lanes;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Keeps the commands of remote callers in their queue while the room for {@link KeptResults} is short. There they can
 * be refused for good, and count as an overload; once sent, they cannot.
 */
final class ResultGate implements AdmissionQueue.Gate {

    /** A command passes this often anyway, since only commands make stale results give way. */
    private static final long TRICKLE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final BooleanSupplier isRoomShort;
    private final Lanes lanes;
    private final AtomicBoolean isPolling = new AtomicBoolean();

    /** Guarded by the queue. */
    private long passedNanos;

    ResultGate(BooleanSupplier isRoomShort, Lanes lanes) {
        this.isRoomShort = isRoomShort;
        this.lanes = lanes;
        this.passedNanos = lanes.nanoTime();
    }

    @Override
    public boolean tryPass(long nowNanos, Runnable wake) {
        if (!isRoomShort.getAsBoolean() || nowNanos - passedNanos >= TRICKLE_NANOS) {
            passedNanos = nowNanos;
            return true;
        }
        if (isPolling.compareAndSet(false, true)) {
            lanes.loopAfter(POLL_NANOS, () -> {
                isPolling.set(false);
                wake.run();
            });
        }
        return false;
    }
}
