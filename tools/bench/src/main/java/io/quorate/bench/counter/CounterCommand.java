package io.quorate.bench.counter;

import com.google.common.io.Closer;
import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.KillableServers;
import io.quorate.bench.load.Load;
import io.quorate.bench.report.Figures;
import io.quorate.cli.command.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate bench counter}. */
@Command(
        name = "counter",
        description = {
            "Starts a cluster of server processes on this machine, and kills one of them again and"
                    + " again (SIGKILL), the leader every second time, while clients count in"
                    + " transactions.",
            "Exits with 0 only if every node holds the exact count in the end."
        },
        exitCodeList = {"0:the count is exact", "1:it is not, or something failed", "2:wrong usage"},
        footer = {
            "  quorate bench counter --rounds 200",
            "  quorate bench counter --engine paxos --transport thrift --rounds 50"
        })
public final class CounterCommand implements Callable<Integer> {

    private static final int ROUNDS_MAX = 10_000;
    private static final int CLIENTS_MAX = 64;

    @Option(names = "--engine", paramLabel = "NAME", description = "The engine (default: ${DEFAULT-VALUE}).")
    private String engine = "raft";

    @Option(names = "--transport", paramLabel = "NAME", description = "The transport (default: ${DEFAULT-VALUE}).")
    private String transport = "grpc";

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "Clients that count at the same time (default: ${DEFAULT-VALUE}).")
    private int clients = 2;

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description = "How often a node is killed (default: ${DEFAULT-VALUE}).")
    private int rounds = 20;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "The seed of the choice of nodes (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Mixin
    private KillableServers servers = new KillableServers();

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        return run.call(null, this::check, this::measure, CounterCommand::print);
    }

    private void check() {
        Checks.inRange("--rounds", rounds, 1, ROUNDS_MAX);
        Checks.inRange("--clients", clients, 1, CLIENTS_MAX);
        servers.check(List.of(engine), List.of(transport));
    }

    private CounterBenchmark.Result measure(Consumer<String> progress) throws IOException, InterruptedException {
        try (Closer closer = Closer.create()) {
            return new CounterBenchmark(servers.create(engine, transport, "wal", closer), seed, progress)
                    .run(target -> Load.closed(target, clients), rounds);
        }
    }

    private static boolean print(CounterBenchmark.Result result, PrintWriter out) {
        Table table = new Table("what", "value");
        table.row("nodes killed", result.rounds());
        table.row("  of which led", result.leaders());
        table.row("increments acknowledged", result.acknowledged());
        table.row("increments of unknown outcome", result.unknown());
        result.counted().forEach((node, count) -> table.row("count of node " + node, count));
        table.row("states", Figures.equality(result.digestsEqual()));
        table.print(out);
        out.println(result.isExact() ? "good: the count is exact" : "BAD: the count is wrong");
        return result.isExact();
    }
}
