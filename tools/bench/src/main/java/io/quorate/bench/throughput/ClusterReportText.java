package io.quorate.bench.throughput;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import com.google.common.math.Quantiles;
import io.quorate.bench.answer.Answer;
import io.quorate.bench.answer.AnswerText;
import io.quorate.bench.report.CostTable;
import io.quorate.bench.report.Figures;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/** Prints a {@link ClusterReport} for a terminal. */
public final class ClusterReportText {

    private ClusterReportText() {}

    /** Prints the report, and returns whether the benchmark passed; see {@link ClusterReport#isGood}. */
    public static boolean print(ClusterReport report, PrintWriter out) {
        Answer answer = report.answer();
        if (answer != null) {
            AnswerText.print(answer, out);
        }
        printFigures(report, out);
        printCosts(report, out);
        printFailOvers(report, out);
        printFailures(report, out);
        for (ClusterReport.Comparison comparison : report.comparisons()) {
            if (comparison.left().isComparable(comparison.right())) {
                out.println(comparison.verdict());
            }
        }
        report.conclusions().forEach(conclusion -> out.println(conclusion.text()));
        Double sync = report.diskSyncMicros();
        out.print(Figures.load(report.machine()));
        out.println(sync == null ? "" : " A sync of 4 KiB takes " + Math.round(sync) + " µs.");
        if (!report.isGood()) {
            out.println("BAD: see above.");
        }
        return report.isGood();
    }

    private static void printFigures(ClusterReport report, PrintWriter out) {
        Table table =
                new Table("combination", "workload", "ops/s", "p50 µs", "p99 µs", "p99.9 µs", "CPU µs/op", "failed");
        for (ClusterReport.Summary summary : report.summaries()) {
            table.row(
                    summary.measured().combination(),
                    summary.measured().workload(),
                    Math.round(summary.opsPerSecond()),
                    Figures.number(summary.p50Micros()),
                    Figures.number(summary.p99Micros()),
                    Figures.number(summary.p999Micros()),
                    orDash(summary.cpuMicrosPerOp()),
                    summary.failures());
        }
        table.print(out);
        out.println();
    }

    private static void printCosts(ClusterReport report, PrintWriter out) {
        CostTable table = new CostTable("combination", "workload");
        for (ClusterReport.Summary summary : report.summaries()) {
            Sample.Case measured = summary.measured();
            table.row(List.of(measured.combination(), measured.workload()), summary.costsPerOp());
        }
        table.print(out);
    }

    private static void printFailOvers(ClusterReport report, PrintWriter out) {
        if (report.failOvers().isEmpty()) {
            return;
        }
        Table table = new Table("combination", "fail-over after", "pause ms", "longest");
        List<Combination> order = report.options().combinations();
        report.failOvers().stream()
                .sorted(Comparator.comparing(ClusterReport.FailOver::failure)
                        .thenComparingInt(each -> order.indexOf(each.combination())))
                .collect(groupingBy(
                        each -> List.of(each.combination(), each.failure().describe()),
                        LinkedHashMap::new,
                        mapping(ClusterReport.FailOver::pauseMillis, toList())))
                .forEach((names, pauses) -> table.row(
                        names.get(0),
                        names.get(1),
                        pause(Quantiles.median().compute(pauses)),
                        pause(Collections.max(pauses))));
        table.print(out);
        out.println();
    }

    private static String pause(double millis) {
        return Double.isInfinite(millis) ? "no end" : Long.toString(Math.round(millis));
    }

    private static String orDash(double figure) {
        return figure == 0 ? "-" : Figures.number(figure);
    }

    private static void printFailures(ClusterReport report, PrintWriter out) {
        for (ClusterReport.Breakdown breakdown : report.breakdowns()) {
            out.printf("%s BROKE DOWN in round %s: %s%n", breakdown.combination(), breakdown.round(), breakdown.why());
        }
        for (Sample sample : report.samples()) {
            if (sample.failures() > 0) {
                out.printf(
                        "%s, round %s: %s FAILED: %s%n",
                        sample.measured(), sample.round(), sample.failures(), sample.why());
            }
        }
    }
}
