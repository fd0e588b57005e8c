package io.quorate.bench.server;

import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.report.CostTable;
import io.quorate.bench.report.Figures;
import io.quorate.bench.report.Machine;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

/**
 * The results of {@code bench server --kubernetes}.
 *
 * @param cluster the parts of the cluster that was started, or the addresses of the running one
 * @param size the bytes of a value
 * @param outstanding the number of clients, each of which has one write in flight
 */
record KubernetesReport(Machine machine, String cluster, int nodes, int size, int outstanding, List<Round> rounds) {

    /**
     * One of the consecutive measurements.
     *
     * @param cpuMicrosPerOp the CPU time of all nodes, without the load generator; 0 if unknown
     * @param costsPerOp every {@link Cost}; NaN if unknown
     * @param why the reasons of the failures, in words
     * @param unwatched the acknowledged writes so far that the watch has not delivered in time
     */
    record Round(
            int round,
            double opsPerSecond,
            double p50Micros,
            double p99Micros,
            double maxMicros,
            double cpuMicrosPerOp,
            Map<Cost, Double> costsPerOp,
            long failures,
            String why,
            long unwatched) {

        static Round of(int round, Measurement measured, long unwatched) {
            return new Round(
                    round,
                    measured.opsPerSecond(),
                    measured.micros(50),
                    measured.micros(99),
                    measured.micros(100),
                    measured.cpuMicrosPerOp(),
                    measured.costsPerOp(),
                    measured.outcomes().failures(),
                    measured.outcomes().failureReasons(),
                    unwatched);
        }
    }

    /** Prints the report, and returns whether every write succeeded and reached the watch. */
    boolean print(PrintWriter out) {
        out.printf("%s: %s B, %s outstanding, creates and updates%n", cluster, size, outstanding);
        Table table = new Table("round", "writes/s", "p50 µs", "p99 µs", "max µs", "nodes' CPU µs/write", "failed");
        for (Round round : rounds) {
            table.row(
                    round.round(),
                    Math.round(round.opsPerSecond()),
                    Math.round(round.p50Micros()),
                    Math.round(round.p99Micros()),
                    Math.round(round.maxMicros()),
                    round.cpuMicrosPerOp() > 0 ? Long.toString(Math.round(round.cpuMicrosPerOp())) : "-",
                    round.failures());
        }
        table.print(out);
        out.println();
        CostTable costs = new CostTable("round");
        rounds.forEach(round -> costs.row(List.of(round.round()), round.costsPerOp()));
        costs.print(out);
        for (Round round : rounds) {
            if (round.failures() > 0) {
                out.printf("round %s: %s FAILED: %s%n", round.round(), round.failures(), round.why());
            }
            if (round.unwatched() > 0) {
                out.printf("round %s: the watch MISSED %s writes%n", round.round(), round.unwatched());
            }
        }
        out.println(Figures.load(machine));
        return rounds.stream().allMatch(round -> round.failures() + round.unwatched() == 0);
    }
}
