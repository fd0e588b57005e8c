package io.quorate.server.clock;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finds out when a new leader has applied the commands of all earlier leaders. Until then, its stored time and time
 * offset are outdated. Thread-safe.
 */
final class Takeover {
    private static final long NONE = -1;

    private final ConsensusEngine engine;

    /** The last epoch for which a linearizable read is running, or has succeeded. */
    private final AtomicLong begun = new AtomicLong(NONE);

    private final AtomicLong completed = new AtomicLong(NONE);

    Takeover(ConsensusEngine engine) {
        this.engine = engine;
    }

    /**
     * Whether this node leads, and its state is up to date. If a leader does not know that yet, it starts a
     * linearizable read, so a later call does.
     */
    boolean isComplete(EngineStatus status) {
        if (!status.leading()) {
            return false;
        }
        long epoch = status.epoch();
        if (completed.get() < epoch && begun.getAndAccumulate(epoch, Math::max) < epoch) {
            engine.read(ReadMode.LINEARIZABLE).whenComplete((read, failure) -> {
                if (read instanceof ReadResult.Ready) {
                    completed.accumulateAndGet(epoch, Math::max);
                } else {
                    begun.compareAndSet(epoch, NONE);
                }
            });
        }
        return completed.get() == epoch;
    }
}
