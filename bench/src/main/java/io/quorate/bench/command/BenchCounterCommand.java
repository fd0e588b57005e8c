package io.quorate.bench.command;

import io.quorate.api.Providers;
import io.quorate.bench.failover.Combination;
import io.quorate.bench.server.CounterRounds;
import io.quorate.bench.server.ServerProcesses;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate bench counter}. */
@Command(
        name = "counter",
        description = {
            "Starts a cluster of server processes on this machine, and kills one of them again and"
                    + " again (SIGKILL), the leader every second time, while clients count in"
                    + " transactions.",
            "Ends with 0 only if every node holds the exact count in the end."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the count is exact",
            "1:it is not, or something failed",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate bench counter --rounds 200",
            "  quorate bench counter --engine paxos --transport thrift --rounds 50"
        })
final class BenchCounterCommand implements Callable<Integer> {

    private static final int ROUNDS_MAX = 10_000;
    private static final int CLIENTS_MAX = 64;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description = "The engine (default: ${DEFAULT-VALUE}).")
    private String engine = "raft";

    @Option(
            names = "--transport",
            paramLabel = "NAME",
            description = "The transport (default: ${DEFAULT-VALUE}).")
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

    @Mixin private KilledServers servers = new KilledServers();

    @Mixin private BenchRun run = new BenchRun();

    @Override
    public Integer call() throws IOException {
        return run.call("counter", spec.commandLine().getErr(), this::benchmark, this::print);
    }

    private BenchRun.Benchmark<CounterRounds.Result> benchmark(Consumer<String> progress) {
        inRange("--rounds", rounds, 1, ROUNDS_MAX);
        inRange("--clients", clients, 1, CLIENTS_MAX);
        servers.check();
        Providers.engines().named(engine);
        KilledServers.checkTransport(transport);
        return () -> {
            try (ServerProcesses running =
                    servers.start(new Combination(engine, transport), "wal")) {
                return new CounterRounds(running, clients, seed, progress).run(rounds);
            }
        };
    }

    private static void inRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(
                    option + " " + value + " is not between " + min + " and " + max);
        }
    }

    private int print(CounterRounds.Result result) {
        PrintWriter out = spec.commandLine().getOut();
        Table table = new Table("what", "value");
        table.row("nodes killed", result.rounds());
        table.row("  of which led", result.leaders());
        table.row("increments acknowledged", result.acknowledged());
        table.row("increments of unknown outcome", result.unknown());
        result.counted().forEach((node, count) -> table.row("count of node " + node, count));
        table.row("states", result.digestsEqual() ? "equal" : "DIFFER");
        table.print(out);
        out.println(result.isExact() ? "good: the count is exact" : "BAD: the count is wrong");
        return result.isExact() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
