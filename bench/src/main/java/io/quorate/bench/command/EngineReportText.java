package io.quorate.bench.command;

import io.quorate.bench.engine.EngineReport;
import io.quorate.bench.engine.EngineReport.Breakdown;
import io.quorate.bench.engine.EngineReport.Comparison;
import io.quorate.bench.engine.EngineReport.Summary;
import io.quorate.bench.engine.EngineSample;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;

/** The report about clusters as text for a terminal. */
record EngineReportText(EngineReport report) {

    /** Prints it, and returns the exit code. */
    int print(PrintWriter out) {
        printFigures(out);
        out.println();
        printFailures(out);
        for (Comparison comparison : report.comparisons()) {
            if (comparison.left().isComparable(comparison.right())) {
                out.println(comparison.verdict());
            }
        }
        report.conclusions().forEach(conclusion -> out.println(conclusion.text()));
        out.println(explanation() + BenchRun.load(report.machine()) + sync());
        if (!report.isGood()) {
            out.println("BAD: see above.");
            return ExitCode.FAILED;
        }
        return ExitCode.DONE;
    }

    private void printFigures(PrintWriter out) {
        Table table =
                new Table(
                        "combination",
                        "workload",
                        "ops/s",
                        "p50 µs",
                        "p99 µs",
                        "p99.9 µs",
                        "CPU µs/op",
                        "syncs/op",
                        "failed");
        for (Summary summary : report.summaries()) {
            table.row(
                    summary.measured().combination(),
                    summary.measured().workload(),
                    Math.round(summary.opsPerSecond()),
                    BenchRun.number(summary.p50Micros()),
                    BenchRun.number(summary.p99Micros()),
                    BenchRun.number(summary.p999Micros()),
                    orDash(summary.cpuMicrosPerOp()),
                    orDash(summary.syncsPerOp()),
                    summary.failures());
        }
        table.print(out);
    }

    private static String orDash(double figure) {
        return figure == 0 ? "-" : BenchRun.number(figure);
    }

    private void printFailures(PrintWriter out) {
        for (Breakdown breakdown : report.breakdowns()) {
            out.println(
                    breakdown.combination()
                            + " BROKE DOWN in round "
                            + breakdown.round()
                            + ": "
                            + breakdown.why());
        }
        for (EngineSample sample : report.samples()) {
            if (sample.failures() > 0) {
                out.println(
                        sample.measured()
                                + ", round "
                                + sample.round()
                                + ": "
                                + sample.failures()
                                + " FAILED: "
                                + sample.why());
            }
        }
    }

    private String explanation() {
        int rounds = report.options().rounds();
        return report.comparisons().isEmpty() && rounds == 1
                ? ""
                : "Medians over "
                        + Amount.of(rounds, "rounds")
                        + "; ratios by pairs within rounds, with intervals of "
                        + Math.round(report.options().confidence() * 100)
                        + " % confidence, of combinations that differ in one part. ";
    }

    private String sync() {
        Double micros = report.diskSyncMicros();
        return micros == null ? "" : " A sync of 4 KiB takes " + Math.round(micros) + " µs.";
    }
}
