package io.quorate.testkit.sim;

import io.quorate.api.EngineContext;
import io.quorate.api.Provider;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.testkit.race.Contender;
import java.util.Optional;

/**
 * An engine that can be simulated, for {@code quorate sim}. Found by {@link java.util.ServiceLoader}. Its name is that
 * of the engine.
 */
public interface SimulatedEngine extends Provider {

    /**
     * Creates the simulation for one seed. The configuration of the nodes may differ between seeds, but the same
     * arguments always give the same simulation.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Invalid} if the engine does
     *     not support the kind of quorum in {@code request}, or does not support it with the requested number of nodes
     */
    Simulation<?> simulation(long seed, SimRequest request);

    /**
     * The engine as configured for comparing its speed with that of other engines: its usual settings, except for an
     * election timeout of 500 ms to 1 s, heartbeats of 50 ms, and no snapshots. Empty if the engine cannot be compared.
     *
     * @param quorum the kind of quorum, as in the engine's configuration
     */
    default Optional<Contender<?>> contender(String quorum) {
        return Optional.empty();
    }

    /**
     * The engine as its real provider would create it from the context's settings, for worlds in which people edit
     * them. {@code quorate compare} prefers it to the {@link #contender}. Empty if the engine cannot run in such
     * worlds.
     */
    default Optional<EngineSpec<?>> spec(EngineContext context) {
        return Optional.empty();
    }
}
