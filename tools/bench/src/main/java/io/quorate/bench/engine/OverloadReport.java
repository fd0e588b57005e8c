package io.quorate.bench.engine;

import io.quorate.bench.load.Outcomes;
import io.quorate.bench.report.Figures;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Median;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The results of {@code bench --overload}.
 *
 * @param capacity the commands that a state machine can apply in a second
 * @param samples all measurements, in the order in which they were taken
 * @param summaries their medians over the rounds
 */
public record OverloadReport(
        Machine machine, EngineOptions options, double capacity, List<Step> samples, List<Step> summaries) {

    /**
     * The calls a second at one load. An outcome counts when it arrives, so the outcomes add up to less than
     * {@code offered} while a backlog grows.
     *
     * @param curve the combination, the size of a command, and the kind of write
     * @param multiple the intended load, as a multiple of the capacity
     * @param offered the calls that were really made
     * @param failed the failures other than {@code Overloaded}, such as timeouts
     * @param p99Millis of the successful calls, from when they were made; 0 if there were none
     * @param why the reasons of refusals and failures; empty in a summary
     */
    public record Step(
            String curve,
            double multiple,
            double offered,
            double succeeded,
            double overloaded,
            double failed,
            double p99Millis,
            String why) {

        static Step of(String curve, double multiple, long offered, Outcomes outcomes, double seconds) {
            return new Step(
                    curve,
                    multiple,
                    offered / seconds,
                    outcomes.done() / seconds,
                    (outcomes.failures() - outcomes.unknown()) / seconds,
                    outcomes.unknown() / seconds,
                    outcomes.latencies().getValueAtPercentile(99) / 1e6,
                    outcomes.failureReasons());
        }

        static List<Step> summaries(List<Step> samples) {
            return samples.stream()
                    .collect(Collectors.groupingBy(step -> List.of(step.curve, step.multiple)))
                    .values()
                    .stream()
                    .map(Step::median)
                    .sorted(Comparator.comparing(Step::curve).thenComparingDouble(Step::multiple))
                    .toList();
        }

        private static Step median(List<Step> rounds) {
            return new Step(
                    rounds.get(0).curve,
                    rounds.get(0).multiple,
                    Median.of(rounds, Step::offered),
                    Median.of(rounds, Step::succeeded),
                    Median.of(rounds, Step::overloaded),
                    Median.of(rounds, Step::failed),
                    Median.of(rounds, Step::p99Millis),
                    "");
        }
    }

    /** Prints the report, and returns whether {@code Overloaded} was the only failure. */
    public boolean print(PrintWriter out) {
        Table table = new Table("case", "load", "offered/s", "succeeded/s", "overloaded/s", "failed/s", "p99 ms");
        for (Step step : summaries) {
            table.row(
                    step.curve,
                    step.multiple,
                    Math.round(step.offered),
                    Math.round(step.succeeded),
                    Math.round(step.overloaded),
                    Math.round(step.failed),
                    step.succeeded == 0 ? "-" : Figures.number(step.p99Millis));
        }
        table.print(out);
        out.println();
        List<Step> failing = samples.stream().filter(step -> step.failed > 0).toList();
        for (Step step : failing) {
            out.printf("%s, load %s: FAILED: %s%n", step.curve, step.multiple, step.why);
        }
        out.printf(
                "Loads are multiples of the capacity, %s commands a second. %s%n",
                Math.round(capacity), Figures.load(machine));
        return failing.isEmpty();
    }
}
