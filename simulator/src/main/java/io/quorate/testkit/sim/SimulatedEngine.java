package io.quorate.testkit.sim;

import io.quorate.api.Provider;
import io.quorate.testkit.race.Contender;
import java.util.Optional;

/**
 * An engine that can be simulated, for {@code quorate sim}. Found by {@link
 * java.util.ServiceLoader}. Its name is that of the engine.
 */
public interface SimulatedEngine extends Provider {

    /**
     * The simulation for the world of a seed. The configuration of the nodes may differ between
     * seeds, but the same arguments always give the same simulation.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Invalid}
     *     if the engine has no such quorum, or not with this number of nodes
     */
    Simulation<?> simulation(long seed, SimRequest request);

    /**
     * The engine with its usual settings, but an election timeout of 500 ms to 1 s and heartbeats
     * of 50 ms, and no snapshots, to compare its speed with other engines. Empty if the engine
     * cannot be compared.
     *
     * @param quorum the kind of quorum, as in the engine's configuration
     */
    default Optional<Contender<?>> contender(String quorum) {
        return Optional.empty();
    }
}
