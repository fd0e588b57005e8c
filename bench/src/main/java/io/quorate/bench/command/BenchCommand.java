package io.quorate.bench.command;

import io.quorate.bench.engine.EngineBenchmark;
import io.quorate.bench.engine.EngineOptions;
import io.quorate.bench.engine.EngineReport;
import io.quorate.cli.command.OptionValues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate bench}. */
@Command(
        name = "bench",
        description = {
            "Measures clusters of engines, transports and storages side by side, interleaved over"
                    + " rounds, and says which differences can be told from noise.",
            "State machines return each command as its result; proposals are made at the leader."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:measured", "1:an operation failed, or a cluster did", "2:wrong usage"},
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate bench --engines raft,paxos --outstanding 64,256",
            "  quorate bench --engines raft --transports inmemory,grpc,thrift --storage memory,wal",
            "  quorate bench --engines raft,raft --rounds 5     (there should be no difference)",
            "  quorate bench --engines mock --rates 1000,5000 --json out.json",
            "  quorate bench --engines raft,paxos --storage wal --processes --report out.html",
            "  quorate bench server",
            "  quorate bench transport",
            "  quorate bench failover",
            "  quorate bench counter",
            "  quorate bench switch",
            "  quorate bench snapshot"
        },
        subcommands = {
            BenchServerCommand.class,
            BenchTransportCommand.class,
            BenchFailoverCommand.class,
            BenchCounterCommand.class,
            BenchSwitchCommand.class,
            BenchSnapshotCommand.class
        })
public final class BenchCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description =
                    "The engines; one that is named twice is compared with itself (default:"
                            + " ${DEFAULT-VALUE}).")
    private List<String> engines = List.of("raft", "paxos", "mock");

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "The transports (default: inmemory; with --processes grpc).")
    private List<String> transports = List.of();

    @Option(
            names = "--storage",
            split = ",",
            paramLabel = "NAME",
            description = "The storages of the engines' logs (default: ${DEFAULT-VALUE}).")
    private List<String> storages = List.of("memory");

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Replicas of each cluster (default: ${DEFAULT-VALUE}).")
    private int nodes = 3;

    @Option(
            names = "--processes",
            description =
                    "Runs each replica in a process of its own, and reaches it over TCP;"
                            + " otherwise all run in this process.")
    private boolean processes;

    @Mixin private LoadOptions load = new LoadOptions();

    @Option(
            names = "--outstanding",
            split = ",",
            paramLabel = "N",
            description = "Closed loops: operations always in flight (default: ${DEFAULT-VALUE}).")
    private List<Integer> outstanding = List.of(1, 64, 256);

    @Option(
            names = "--reads",
            split = ",",
            paramLabel = "PERCENT",
            description =
                    "The percentage of operations that are linearizable reads (default:"
                            + " ${DEFAULT-VALUE}).")
    private List<Integer> reads = List.of(0);

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description =
                    "How long a cluster may take until its rate is flat"
                            + " (default: 10, with --processes 30).")
    private @Nullable Double warmUp;

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description =
                    "How often each case is measured, each time with two starts of its cluster, or"
                            + " with one if R is 1 (default: ${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(
            names = "--confidence",
            paramLabel = "C",
            description =
                    "How often intervals must hold the true ratio (default: ${DEFAULT-VALUE}).")
    private double confidence = 0.99;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description =
                    "Where storages write, in a temporary folder (default: ${DEFAULT-VALUE}).")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir", "."));

    @Mixin private BenchRun run = new BenchRun();

    @Override
    public Integer call() throws IOException {
        return run.call(
                "engines",
                spec.commandLine().getErr(),
                progress -> new EngineBenchmark(options(), progress)::run,
                this::print);
    }

    private double warmUpDefault() {
        return processes ? 30 : 10;
    }

    private EngineOptions options() {
        return new EngineOptions(
                engines,
                transports.isEmpty() ? List.of(processes ? "grpc" : "inmemory") : transports,
                storages,
                nodes,
                processes,
                load.sizes(),
                outstanding,
                load.rates(),
                reads,
                load.stretch(),
                OptionValues.seconds("--warm-up", warmUp == null ? warmUpDefault() : warmUp),
                rounds,
                confidence,
                directory);
    }

    private int print(EngineReport report) {
        return new EngineReportText(report).print(spec.commandLine().getOut());
    }
}
