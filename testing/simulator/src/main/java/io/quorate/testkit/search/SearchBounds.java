package io.quorate.testkit.search;

/**
 * How far a search goes: the most steps of a schedule, and the most events of each kind in it.
 *
 * <p>A step is one event at one node, with everything that the node does in response. Loss and reordering of messages
 * have no bound: any message may arrive at any time, or never.
 *
 * @param nodes voters in the cluster, 2 to 5
 * @param steps events in a schedule
 * @param elections how often a node has an election timeout
 * @param pulses how often a short time passes at a node, in which a leader sends heartbeats, and a node requests data
 *     that it lacks
 * @param proposals how many commands clients send to leaders
 * @param crashes how often a node dies, loses data that was not synced, and starts again
 * @param repeats how often a message arrives a second time
 * @param slowSyncs how often a node continues before its disk has synced its last write
 * @param states the number of states after which the search aborts, without having exhausted the bounds
 * @param reads how many linearizable reads clients begin, at any node
 */
public record SearchBounds(
        int nodes,
        int steps,
        int elections,
        int pulses,
        int proposals,
        int crashes,
        int repeats,
        int slowSyncs,
        int states,
        int reads) {

    /** The largest bound of each kind of event. */
    public static final int EVENTS_MAX = 15;

    /** The largest number of steps. */
    public static final int STEPS_MAX = 1_000;

    /** Three nodes and two proposals, without any other kind of event. */
    public static final SearchBounds NONE = new SearchBounds(3, 10, 0, 0, 2, 0, 0, 0, Integer.MAX_VALUE);

    public SearchBounds {
        check("nodes", nodes, 2, 5);
        check("steps", steps, 1, STEPS_MAX);
        check("elections", elections, 0, EVENTS_MAX);
        check("pulses", pulses, 0, EVENTS_MAX);
        check("proposals", proposals, 0, EVENTS_MAX);
        check("crashes", crashes, 0, EVENTS_MAX);
        check("repeats", repeats, 0, EVENTS_MAX);
        check("slow syncs", slowSyncs, 0, EVENTS_MAX);
        check("states", states, 1, Integer.MAX_VALUE);
        check("reads", reads, 0, EVENTS_MAX);
    }

    /** Bounds without reads. */
    public SearchBounds(
            int nodes,
            int steps,
            int elections,
            int pulses,
            int proposals,
            int crashes,
            int repeats,
            int slowSyncs,
            int states) {
        this(nodes, steps, elections, pulses, proposals, crashes, repeats, slowSyncs, states, 0);
    }

    private static void check(String what, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + ": " + value + " is not within " + min + " to " + max);
        }
    }

    public SearchBounds withNodes(int count) {
        return new SearchBounds(count, steps, elections, pulses, proposals, crashes, repeats, slowSyncs, states, reads);
    }

    public SearchBounds withSteps(int max) {
        return new SearchBounds(nodes, max, elections, pulses, proposals, crashes, repeats, slowSyncs, states, reads);
    }

    public SearchBounds withElections(int max) {
        return new SearchBounds(nodes, steps, max, pulses, proposals, crashes, repeats, slowSyncs, states, reads);
    }

    public SearchBounds withPulses(int max) {
        return new SearchBounds(nodes, steps, elections, max, proposals, crashes, repeats, slowSyncs, states, reads);
    }

    public SearchBounds withProposals(int max) {
        return new SearchBounds(nodes, steps, elections, pulses, max, crashes, repeats, slowSyncs, states, reads);
    }

    public SearchBounds withCrashes(int max) {
        return new SearchBounds(nodes, steps, elections, pulses, proposals, max, repeats, slowSyncs, states, reads);
    }

    public SearchBounds withRepeats(int max) {
        return new SearchBounds(nodes, steps, elections, pulses, proposals, crashes, max, slowSyncs, states, reads);
    }

    public SearchBounds withSlowSyncs(int max) {
        return new SearchBounds(nodes, steps, elections, pulses, proposals, crashes, repeats, max, states, reads);
    }

    public SearchBounds withReads(int max) {
        return new SearchBounds(nodes, steps, elections, pulses, proposals, crashes, repeats, slowSyncs, states, max);
    }

    @Override
    public String toString() {
        return nodes
                + " nodes, at most "
                + steps
                + " steps, "
                + elections
                + " elections, "
                + pulses
                + " pulses, "
                + proposals
                + " proposals, " + (reads == 0 ? "" : reads + " reads, ")
                + crashes
                + " crashes, "
                + repeats
                + " repeated messages, "
                + slowSyncs
                + " slow syncs; any loss, any order";
    }
}
