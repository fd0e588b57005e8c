package io.quorate.testkit.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param bounds the bounds of the search
 * @param broken the rule that is broken, if there is one
 * @param schedule the shortest schedule that breaks it; empty if none does
 * @param states the number of different states of the cluster
 * @param transitions the number of steps between them, including steps to known states
 * @param nodeStates the number of different states of single nodes
 * @param coreSteps how often a core took a step
 * @param depth the most steps that it takes to reach a state
 * @param exhausted whether every schedule within the bounds was covered
 * @param endless whether a larger number of steps would find no more states
 * @param nanos how long it took, in nanoseconds
 */
public record SearchReport(
        SearchBounds bounds,
        Optional<String> broken,
        List<String> schedule,
        long states,
        long transitions,
        long nodeStates,
        long coreSteps,
        int depth,
        boolean exhausted,
        boolean endless,
        long nanos) {

    public SearchReport {
        schedule = List.copyOf(schedule);
    }

    public double statesPerSecond() {
        return nanos == 0 ? 0 : states * 1e9 / nanos;
    }

    /** The steps of the failing schedule, followed by a line with the broken rule; empty if no rule is broken. */
    public List<String> story() {
        List<String> lines = new ArrayList<>(schedule);
        broken.ifPresent(rule -> lines.add("BROKEN: " + rule));
        return lines;
    }

    /** What the search has found or proved, in one sentence. */
    public String verdict() {
        if (broken.isPresent()) {
            return "after " + schedule.size() + " steps a rule is broken: " + broken.get();
        }
        if (!exhausted) {
            return "gave up at depth " + depth + ": nothing is proved beyond";
        }
        return endless
                ? "every schedule with these faults keeps every rule, however long"
                : "every schedule of at most " + bounds.steps() + " steps keeps every rule";
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s%n%,d states, %,d transitions, depth %d, %,d states of single nodes, "
                        + "%,d core runs, %.1f s, %,.0f states/s%n%s",
                bounds,
                states,
                transitions,
                depth,
                nodeStates,
                coreSteps,
                nanos / 1e9,
                statesPerSecond(),
                verdict());
    }
}
