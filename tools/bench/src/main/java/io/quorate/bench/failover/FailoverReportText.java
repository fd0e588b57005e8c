package io.quorate.bench.failover;

import io.quorate.bench.cluster.Audit;
import io.quorate.bench.failover.FailoverReport.Distribution;
import io.quorate.bench.failover.FailoverReport.Summary;
import io.quorate.bench.report.Figures;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Prints a {@link FailoverReport} for a terminal. */
final class FailoverReportText {

    private FailoverReportText() {}

    /** Prints the report, and returns whether it is good. */
    static boolean print(FailoverReport report, PrintWriter out) {
        printTimes(report, out);
        printWrites(report, out);
        report.summaries().forEach(summary -> printConclusion(summary, out));
        out.print(report.isGood() ? "good: nothing acknowledged was lost, and all nodes agree. " : "BAD: see above. ");
        out.println(Figures.load(report.machine()));
        return report.isGood();
    }

    private static void printTimes(FailoverReport report, PrintWriter out) {
        Table table = new Table("cluster", "from the kill", "unit", "p50", "p90", "p99", "max");
        for (Summary summary : report.summaries()) {
            row(table, summary, "another node leads", "ms", summary.elected());
            row(table, summary, "first write by a new leader", "ms", summary.firstServed());
            relativeRow(table, summary, "upper", summary.electionTimeoutMax());
            relativeRow(table, summary, "lower", summary.electionTimeoutMin());
            row(table, summary, "longest time without a write", "ms", summary.outage());
            row(table, summary, "killed node back and caught up", "ms", summary.caughtUp());
        }
        table.print(out);
        out.println();
    }

    private static void row(Table table, Summary summary, String name, String unit, Distribution times) {
        table.row(
                summary.combination(),
                name,
                unit,
                Figures.number(times.p50()),
                Figures.number(times.p90()),
                Figures.number(times.p99()),
                Figures.number(times.max()));
    }

    /**
     * Adds a row with the time to the first write, as a multiple of {@code timeout}: the lower or upper bound of the
     * election timeout.
     */
    private static void relativeRow(Table table, Summary summary, String bound, @Nullable Duration timeout) {
        if (timeout != null) {
            Distribution times = summary.firstServed().dividedBy((double) timeout.toMillis());
            row(table, summary, "  in " + bound + " election timeouts", timeout.toMillis() + " ms", times);
        }
    }

    private static void printWrites(FailoverReport report, PrintWriter out) {
        Table table =
                new Table("cluster", "rounds", "acknowledged", "lost", "unexpected", "unknown", "refused", "digests");
        for (Summary summary : report.summaries()) {
            Audit audit = summary.findings();
            table.row(
                    summary.combination(),
                    summary.rounds(),
                    audit.acknowledged(),
                    audit.lost(),
                    audit.uncalledFor(),
                    audit.unknown(),
                    audit.refused(),
                    Figures.equality(audit.digestsEqual()));
        }
        table.print(out);
        out.println();
    }

    private static void printConclusion(Summary summary, PrintWriter out) {
        Duration timeout = summary.electionTimeoutMax();
        if (timeout != null) {
            out.printf(
                    "%s: served within 2 election timeouts (2 × %s ms, the upper bound) in %s of"
                            + " %s; p99 is %s election timeouts%n",
                    summary.combination(),
                    timeout.toMillis(),
                    summary.rounds() - summary.slow(),
                    Amount.of(summary.rounds(), "rounds"),
                    Figures.number(summary.firstServed().p99() / timeout.toMillis()));
        }
    }
}
