package io.quorate.testkit.people;

import io.quorate.api.EngineProvider;
import io.quorate.testkit.sim.SimReport;
import io.quorate.testkit.sim.SimulatedEngine;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Runs one engine in worlds with two clusters and a careless operator. The rule is that an acknowledged write stays, or
 * the nodes refuse to serve. Internal.
 *
 * @param engines the one that clusters begin with, and then those that the operator changes to
 * @param turmoil the virtual time in which the operator acts and machines fail
 * @param acts those of which each world draws some
 */
public record PeopleSimulation(List<Engine> engines, Duration turmoil, List<Act> acts) {

    /** Long enough for several acts, and for the waits of a founding. */
    public static final Duration TURMOIL = Duration.ofSeconds(12);

    /** An engine, as it really runs and as the simulator runs it. */
    public record Engine(EngineProvider provider, SimulatedEngine simulated) {}

    /** The outcome of one world, and how often each act and each answer to one has occurred. */
    public record Run(SimReport report, Map<String, Integer> counts) {}

    /**
     * Runs the world of a seed to its end, or until it breaks a rule.
     *
     * @param traceLines how many lines of the trace to keep, the newest ones
     */
    public Run run(long seed, int traceLines) {
        PeopleWorld world = new PeopleWorld(engines, seed, traceLines);
        return new Run(world.run(turmoil, acts), world.counts());
    }
}
