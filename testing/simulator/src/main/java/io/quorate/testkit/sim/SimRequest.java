package io.quorate.testkit.sim;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A request for a simulation. Values that are null are drawn from the seed, or are the engine's defaults.
 *
 * @param nodes the number of nodes in every cluster, from 1 to {@link SimOptions#NODES_MAX}
 * @param quorum the kind of quorum, as in the engine's configuration
 * @param turmoil the virtual time with faults in each world
 */
public record SimRequest(
        @Nullable Integer nodes,
        @Nullable String quorum,
        @Nullable Duration turmoil) {

    /** A request for worlds of all kinds. */
    public static final SimRequest ANY = new SimRequest(null, null, null);

    /**
     * Returns {@code options} with the number of nodes and the time with faults, where this request sets them. The
     * quorum is not part of the options.
     */
    public SimOptions applyTo(SimOptions options) {
        SimOptions result = options;
        if (nodes != null) {
            result = result.withNodes(nodes, nodes);
        }
        if (turmoil != null) {
            result = result.withTurmoil(turmoil);
        }
        return result;
    }
}
