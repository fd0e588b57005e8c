package io.quorate.bench.snapshot;

import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.command.Checks;
import io.quorate.bench.report.Figures;
import io.quorate.cli.command.Table;
import io.quorate.kv.KvStoreProvider;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate bench snapshot}. */
@Command(
        name = "snapshot",
        description = {
            "Fills a store, takes a snapshot of it while writes are applied, and installs it" + " on an empty store.",
            "Exits with 0 only if 99 of 100 applies during the snapshot took no longer than the"
                    + " bound, and the stores are equal in the end."
        },
        exitCodeList = {"0:within the bound", "1:above the bound, or something failed", "2:wrong usage"},
        footer = "  quorate bench snapshot --megabytes 1024")
public final class SnapshotCommand implements Callable<Integer> {

    private static final int MEGABYTES_MAX = 1 << 20;

    /** How long writes are measured without a snapshot. */
    private static final Duration BASELINE = Duration.ofSeconds(10);

    @Option(
            names = "--store",
            paramLabel = "NAME",
            description = "The store of keys and values (default: ${DEFAULT-VALUE}).")
    private String store = "rocksdb";

    @Option(
            names = "--megabytes",
            paramLabel = "N",
            description = "The size of its data, in MiB (default: ${DEFAULT-VALUE}).")
    private int megabytes = 1024;

    @Option(
            names = "--bound",
            paramLabel = "MILLIS",
            description = "How long 99 of 100 applies of 32 writes may take (default: ${DEFAULT-VALUE}" + " ms).")
    private double boundMillis = 50;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description = "Where it keeps its files, in a temporary folder (default:" + " ${DEFAULT-VALUE}).")
    private Path directory = TemporaryFolder.SYSTEM;

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        return run.call(
                null,
                this::check,
                progress -> new SnapshotBenchmark(store, (long) megabytes << 20, BASELINE, progress).run(directory),
                this::print);
    }

    private void check() {
        Checks.inRange("--megabytes", megabytes, 1, MEGABYTES_MAX);
        KvStoreProvider.all().named(store);
    }

    private boolean print(SnapshotBenchmark.Result result, PrintWriter out) {
        Table applies = new Table("applies of 32 writes", "count", "p50 ms", "p99 ms", "max ms");
        row(applies, "without a snapshot", result.before());
        row(applies, "while it is taken", result.during());
        applies.print(out);
        out.println();
        Table snapshot = new Table("snapshot of " + store, "value");
        snapshot.row("size, MiB", result.snapshotBytes() >> 20);
        snapshot.row("begun within, ms", Figures.number(result.beginMillis()));
        snapshot.row("taken within, s", Figures.number(result.takenSeconds()));
        snapshot.row("installed within, s", Figures.number(result.installedSeconds()));
        snapshot.row("states", Figures.equality(result.equal()));
        snapshot.print(out);
        out.println();
        boolean good = result.equal() && result.during().p99Millis() <= boundMillis;
        out.printf(
                "%s: p99 while it is taken is %s ms, the bound %s ms. %s%n",
                good ? "good" : "BAD",
                Figures.number(result.during().p99Millis()),
                Figures.number(boundMillis),
                Figures.load(result.machine()));
        return good;
    }

    private static void row(Table table, String name, SnapshotBenchmark.Applies applies) {
        table.row(
                name,
                applies.batches(),
                Figures.number(applies.p50Millis()),
                Figures.number(applies.p99Millis()),
                Figures.number(applies.maxMillis()));
    }
}
