package io.quorate.bench.switching;

import io.quorate.bench.engine.OptionRules;
import java.time.Duration;
import java.util.List;

/**
 * The options of the benchmark of changes of engine.
 *
 * @param engines two names; a cluster begins with the first
 * @param transports their names; each has a cluster of its own
 * @param protocol how the client talks to the nodes
 * @param changes how often each cluster changes its engine
 * @param outstanding writes in flight
 * @param stretch how long the engine is measured before and after each change
 * @param warmUp how long each engine serves before it is first measured
 * @param kill whether a node is killed in each change
 * @param killWithin the longest time from the request for the first change to its kill
 * @param seed chooses the nodes to kill and the moments
 */
public record SwitchOptions(
        List<String> engines,
        List<String> transports,
        String protocol,
        int changes,
        int outstanding,
        Duration stretch,
        Duration warmUp,
        boolean kill,
        Duration killWithin,
        long seed) {

    private static final int CHANGES_MAX = 1_000;
    private static final int OUTSTANDING_MAX = 256;
    private static final int KILL_WITHIN_MILLIS_MAX = 60_000;

    /**
     * Checks everything but names.
     *
     * @throws IllegalArgumentException that names the first option that makes no sense
     */
    public SwitchOptions {
        engines = List.copyOf(engines);
        OptionRules.require(
                engines.size() == 2 && !engines.get(0).equals(engines.get(1)),
                "--engines must name two different engines, such as raft,paxos");
        transports = OptionRules.once("--transports", transports);
        OptionRules.require(!transports.isEmpty(), "--transports names none");
        OptionRules.inRange("--changes", List.of(changes), CHANGES_MAX);
        OptionRules.inRange("--outstanding", List.of(outstanding), OUTSTANDING_MAX);
        OptionRules.inRange(
                "--kill-within",
                List.of(Math.toIntExact(killWithin.toMillis())),
                KILL_WITHIN_MILLIS_MAX);
        OptionRules.require(stretch.toMillis() >= 1, "--seconds must be more than 0");
        OptionRules.require(!warmUp.isNegative(), "--warm-up is negative");
    }

    /** The engine that serves after so many changes. */
    String engine(int generation) {
        return engines.get(generation % 2);
    }
}
