package com.example.engine;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.CoreFactory;
import io.quorate.testkit.race.Contender;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimulatedEngine;
import io.quorate.testkit.sim.Simulation;
import java.util.Optional;

/** Makes the engine known to {@code quorate sim} and {@code quorate compare}. */
public final class SimulatedPrimary implements SimulatedEngine {

    private static final String MAJORITY = "majority";
    private static final int MESSAGE_BYTES_MAX = 1 << 20;
    private static final CoreFactory<PrimaryMessage> CORES =
            context -> new PrimaryCore(context, MESSAGE_BYTES_MAX);

    @Override
    public String name() {
        return "primary";
    }

    @Override
    public String description() {
        return "a primary and its backups";
    }

    @Override
    public Simulation<?> simulation(long seed, SimRequest request) {
        if (request.quorum() != null && !request.quorum().equals(MAJORITY)) {
            throw new ConsensusError.Invalid("primary has only majorities").asException();
        }
        return Simulation.of(request.applyTo(SimOptions.DEFAULT), CORES, new PrimaryCodec());
    }

    @Override
    public Optional<Contender<?>> contender(String quorum) {
        return quorum.equals(MAJORITY)
                ? Optional.of(Contender.of(name(), CORES, new PrimaryCodec(), false))
                : Optional.empty();
    }
}
