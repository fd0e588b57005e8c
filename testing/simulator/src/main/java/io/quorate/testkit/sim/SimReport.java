package io.quorate.testkit.sim;

import java.util.List;
import java.util.Optional;

/**
 * The result of a simulated world.
 *
 * @param seed the seed of the world
 * @param hash a hash over all events in it: the same for the same seed, in every JVM
 * @param stats its statistics
 * @param failure the rule that was broken, with the time; empty if all is well
 * @param trace the last lines of its trace, if they were requested
 */
public record SimReport(long seed, long hash, SimStats stats, Optional<String> failure, List<String> trace) {
    public SimReport {
        trace = List.copyOf(trace);
    }
}
