package io.quorate.bench.throughput;

import io.quorate.api.StateComparison;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Whether the replicas of a cluster have the same state.
 *
 * @param detail which replicas are not equal, and why; empty if all are
 */
public record Agreement(Verdict verdict, String detail) {

    /** The result of the comparison. */
    public enum Verdict {
        EQUAL,
        NOT_COMPARED,
        DIFFERENT
    }

    /** Sums up the results of the replicas that run. */
    public static Agreement of(List<StateComparison.Result> replicas) {
        List<StateComparison.Result> unequal = replicas.stream()
                .filter(each -> each.verdict() != StateComparison.Verdict.EQUAL)
                .toList();
        if (unequal.isEmpty()) {
            return new Agreement(Verdict.EQUAL, "");
        }
        return new Agreement(
                unequal.stream().anyMatch(each -> each.verdict().isDifferent())
                        ? Verdict.DIFFERENT
                        : Verdict.NOT_COMPARED,
                unequal.stream()
                        .map(each -> "node " + each.node() + ": " + each.detail())
                        .collect(Collectors.joining("; ")));
    }
}
