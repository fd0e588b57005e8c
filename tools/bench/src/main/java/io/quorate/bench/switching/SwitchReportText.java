package io.quorate.bench.switching;

import io.quorate.bench.report.Figures;
import io.quorate.bench.stats.Ratio;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Prints a {@link SwitchReport} for a terminal. */
record SwitchReportText(SwitchReport report, PrintWriter out) {

    /** Prints the report, and returns whether it is good. */
    boolean print() {
        for (SwitchReport.Run run : report.runs()) {
            printChanges(run);
            printEngines(run);
        }
        printSummary();
        if (!report.options().kill) {
            for (SwitchReport.Run run : report.runs()) {
                run.failures().forEach(reason -> out.println("a call failed: " + reason));
            }
        }
        out.println(verdict());
        out.println(Figures.load(report.machine()));
        return report.isGood();
    }

    private String verdict() {
        if (!report.isExact()) {
            return "BAD: the nodes' data does not match the outcomes of the writes; see above.";
        }
        return report.isGood()
                ? "good: nothing acknowledged was lost, nothing done twice, and all nodes agree."
                : "BAD: calls failed though no node was killed. Nothing was lost or done twice.";
    }

    private void printChanges(SwitchReport.Run run) {
        out.println("Changes over " + run.transport() + ", times in ms:");
        Table table = new Table(
                "at", "to", "pause", "answered", "completed", "failed", report.options().kill ? "killed" : "");
        for (ChangeSample change : run.changes()) {
            table.row(
                    Math.round(change.askedMillis()),
                    change.engine(),
                    Math.round(change.pauseMillis()),
                    Math.round(change.answeredMillis()),
                    Math.round(change.completedMillis()),
                    change.failedCalls(),
                    killed(change));
        }
        table.print(out);
        out.println();
    }

    private static String killed(ChangeSample change) {
        ChangeSample.Kill kill = change.kill();
        if (kill == null) {
            return "";
        }
        return (kill.led() ? "leader " : "node ")
                + kill.node()
                + " at "
                + Math.round(kill.atMillis())
                + (change.isKillDuringChange() ? "" : ", too late");
    }

    private void printEngines(SwitchReport.Run run) {
        String first = report.options().engines.get(0);
        String second = report.options().engines.get(1);
        long percent = Math.round(100 * EngineComparison.CONFIDENCE);
        Table table =
                new Table("between changes", first, second, second + "/" + first + " (" + percent + " % interval)");
        for (EngineComparison each : run.comparisons()) {
            table.row(each.figure(), Figures.number(each.first()), Figures.number(each.second()), ratio(each.ratio()));
        }
        table.print(out);
        if (report.options().kill) {
            out.println("Restarted nodes are not warm: compare the engines without --kill.");
        }
        out.println();
    }

    private static String ratio(@Nullable Ratio ratio) {
        if (ratio == null || ratio.rounds() == 1) {
            return "needs 5 changes or more";
        }
        return ratio + (ratio.isDifferent() ? "" : ", within noise");
    }

    private void printSummary() {
        Table table = new Table(cells("transport", SwitchReport.Run::transport));
        row(table, "median pause, ms", run -> Math.round(run.pauses().medianMillis()));
        row(table, "longest pause, ms", run -> Math.round(run.pauses().longestMillis()));
        row(table, "longest between changes, ms", run -> Math.round(run.pauses().betweenChangesMillis()));
        if (report.options().kill) {
            row(
                    table,
                    "kills during a change",
                    run -> run.killsUnderWay() + " of " + run.changes().size());
            row(
                    table,
                    "changes that were retried",
                    run -> run.changes().stream()
                            .filter(each -> !each.repetitions().isEmpty())
                            .count());
        }
        row(table, "writes acknowledged", run -> run.audit().acknowledged());
        row(table, "failed: outcome unknown", run -> run.audit().unknown());
        row(table, "failed: refused", run -> run.audit().refused());
        row(table, "lost", run -> run.audit().lost());
        row(table, "done twice", run -> run.audit().twice());
        row(table, "done though refused", run -> run.audit().uncalledFor());
        row(table, "digests", run -> Figures.equality(run.audit().digestsEqual()));
        table.print(out);
        out.println();
    }

    private void row(Table table, String name, Function<SwitchReport.Run, Object> figure) {
        table.row((Object[]) cells(name, figure));
    }

    private String[] cells(String name, Function<SwitchReport.Run, Object> figure) {
        List<String> cells = new ArrayList<>(List.of(name));
        report.runs().forEach(run -> cells.add(figure.apply(run).toString()));
        return cells.toArray(String[]::new);
    }
}
