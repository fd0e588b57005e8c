package io.quorate.simulation;

import io.quorate.testkit.search.SearchBounds;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code quorate sim --exhaustive}. A bound that is not given is null. */
final class SearchOptions {

    @Option(
            names = "--exhaustive",
            required = true,
            description = "Explores every schedule of a small cluster, within bounds.")
    private boolean exhaustive;

    @Option(
            names = "--depth",
            paramLabel = "N",
            description = "Steps in a schedule (default: the engine's, as for all bounds).")
    private @Nullable Integer depth;

    @Option(names = "--elections", paramLabel = "N", description = "How often a node times out and starts an election.")
    private @Nullable Integer elections;

    @Option(names = "--pulses", paramLabel = "N", description = "How often a little time passes at a node.")
    private @Nullable Integer pulses;

    @Option(names = "--proposals", paramLabel = "N", description = "How many commands clients propose.")
    private @Nullable Integer proposals;

    @Option(
            names = "--crashes",
            paramLabel = "N",
            description = "How often a node crashes and restarts with its synced data.")
    private @Nullable Integer crashes;

    @Option(names = "--repeats", paramLabel = "N", description = "How often a message arrives a second time.")
    private @Nullable Integer repeats;

    @Option(
            names = "--slow-syncs",
            paramLabel = "N",
            description = "How often a node goes on before its disk has synced.")
    private @Nullable Integer slowSyncs;

    @Option(
            names = "--states",
            paramLabel = "N",
            description = "The search stops after this many states, of about 100 bytes of" + " memory each.")
    private @Nullable Integer states;

    /** Whether {@code --exhaustive} was given. The other options of this group require it. */
    boolean isExhaustive() {
        return exhaustive;
    }

    /**
     * The bounds given on the command line; the others are taken from {@code usual}.
     *
     * @throws IllegalArgumentException if one is out of range
     */
    SearchBounds bounds(SearchBounds usual, @Nullable Integer nodes) {
        return new SearchBounds(
                or(nodes, usual.nodes()),
                or(depth, usual.steps()),
                or(elections, usual.elections()),
                or(pulses, usual.pulses()),
                or(proposals, usual.proposals()),
                or(crashes, usual.crashes()),
                or(repeats, usual.repeats()),
                or(slowSyncs, usual.slowSyncs()),
                or(states, usual.states()));
    }

    private static int or(@Nullable Integer given, int usual) {
        return given == null ? usual : given;
    }
}
