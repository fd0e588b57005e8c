package io.quorate.testkit.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The effect of an event on a node in one of its states. */
final class Transition<V> {

    /**
     * The results of the event, in the form in which the search checks them against the invariants.
     *
     * @param views copies of the node's successive states up to the end of the event, oldest first
     * @param decisions the node's decisions
     * @param ledEpoch the epoch that the node leads, 0 if it does not lead
     * @param begunRead the ID of the read that the event begins; 0 if none
     * @param reads the reads that the node has released
     */
    record Seen<V>(
            List<V> views,
            List<LiveNode.Decision> decisions,
            long ledEpoch,
            long begunRead,
            List<LiveNode.Read> reads) {}

    /** The ID of the node's state after the event. */
    final int next;

    /** The IDs of the messages that the node sent, sorted. */
    final int[] sent;

    /** Whether the node wrote any log record, synced or not. Always true for a boot. */
    final boolean wrote;

    final Seen<V> seen;

    /**
     * The invariant violation that this event caused within the node itself, whatever the states of the other nodes;
     * null if there is none.
     */
    final @Nullable String broken;

    /**
     * Caches the result of checking the invariants on this transition: maps the ID of the {@link Facts} before it to
     * the ID of the facts after it.
     */
    final Map<Integer, Integer> factsAfter = new HashMap<>();

    private Transition(int next, int[] sent, boolean wrote, Seen<V> seen, @Nullable String broken) {
        this.next = next;
        this.sent = sent;
        this.wrote = wrote;
        this.seen = seen;
        this.broken = broken;
    }

    static <V> Transition<V> of(int next, int[] sent, boolean wrote, Seen<V> seen) {
        return new Transition<>(next, sent, wrote, seen, null);
    }

    static <V> Transition<V> broken(String rule) {
        Seen<V> nothing = new Seen<>(List.of(), List.of(), 0, 0, List.of());
        return new Transition<>(-1, new int[0], false, nothing, rule);
    }
}
