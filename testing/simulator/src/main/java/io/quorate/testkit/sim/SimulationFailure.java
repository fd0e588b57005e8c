package io.quorate.testkit.sim;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a simulation run violates one of the rules that the simulator checks. The message has the run's seed, the
 * rule and the end of the trace.
 */
public final class SimulationFailure extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final long seed;

    SimulationFailure(long seed, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.seed = seed;
    }

    /** Running this seed again gives the same failure. */
    public long seed() {
        return seed;
    }
}
