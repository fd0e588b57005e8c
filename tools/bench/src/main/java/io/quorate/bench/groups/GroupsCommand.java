package io.quorate.bench.groups;

import com.google.common.base.Joiner;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.command.Checks;
import io.quorate.bench.report.Figures;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate bench groups}. */
@Command(
        name = "groups",
        description = {
            "Starts three node processes with many groups on synced logs. Measures the start, the cost of idle groups, the kill of one node, and the kill of all.",
            "It also measures submit and read on one group and on many, both at the leaders and all at one node, and compares their CPU with that of one group.",
            "Exits with 0 only if every acknowledged write was applied exactly once, and no call failed under the measured loads."
        },
        exitCodeList = {"0:measured, and nothing was lost", "1:something was lost, or failed", "2:wrong usage"},
        footer = {
            "  quorate bench groups --groups 10000 --json groups.json",
            "  quorate bench groups --groups 100 --engines raft,paxos --report groups.html"
        })
public final class GroupsCommand implements Callable<Integer> {
    @Mixin
    private GroupsOptions options = new GroupsOptions();

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description = "Where the nodes keep their files, in a temporary folder (default: ${DEFAULT-VALUE}).")
    private Path directory = TemporaryFolder.SYSTEM;

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        return run.call(
                "groups",
                this::check,
                progress -> GroupsBenchmark.run(options, directory, progress),
                GroupsCommand::print);
    }

    private void check() {
        options.check();
        Checks.writableFolder("--dir", directory);
    }

    private static boolean print(GroupsReport report, PrintWriter out) {
        Table times = new Table("until", "seconds", "groups that each node leads");
        row(times, "all are led after the start", report.start());
        times.row("asked groups write after a kill", Figures.number(report.askedWriteSeconds()), "");
        row(times, "all are led after a kill", report.failover());
        row(times, "leaders are even after a return", report.rebalance());
        row(times, "all are led after a restart", report.restart());
        times.print(out);
        out.println();
        printCalls(report, out);
        out.printf(
                "%nA node has at most %d threads. With %s idle, it takes %s %% of a core and %d MB of heap.%n",
                report.threadsPerNode(),
                Amount.of(report.groupsLed(), "groups"),
                Figures.number(100 * report.idleCoresPerNode()),
                Math.round(report.idleHeapBytesPerNode() / 1e6));
        boolean good = report.isGood();
        out.printf(
                "%s: of %d acknowledged writes, %d were lost and %d applied twice; %d failed under the measured loads. %s%n",
                good ? "good" : "BAD",
                report.acknowledged(),
                report.lost(),
                report.repeated(),
                report.failures(),
                Figures.load(report.machine()));
        return good;
    }

    private static void printCalls(GroupsReport report, PrintWriter out) {
        Table table = new Table(
                "call",
                "groups",
                "at",
                "calls/s",
                "p50 ms",
                "p99 ms",
                "CPU µs/call",
                "× one group",
                "syncs/call",
                "failed");
        for (GroupsReport.Calls calls : report.calls()) {
            table.row(
                    calls.load().call(),
                    calls.load().groups(),
                    calls.load().describePlace(),
                    Math.round(calls.perSecond()),
                    Figures.number(calls.p50Micros() / 1e3),
                    Figures.number(calls.p99Micros() / 1e3),
                    Figures.number(calls.cpuMicrosPerCall()),
                    Figures.number(calls.cpuOverOneGroup()),
                    Figures.number(calls.syncsPerCall()),
                    calls.failures());
        }
        table.print(out);
    }

    private static void row(Table table, String name, GroupsReport.Course course) {
        table.row(name, Figures.number(course.seconds()), Joiner.on(" / ").join(course.lastLeading()));
    }
}
