package io.quorate.bench.command;

import io.quorate.api.ConsensusException;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.bench.engine.OptionRules;
import io.quorate.bench.failover.Combination;
import io.quorate.bench.server.SwitchedServers;
import io.quorate.bench.switching.SwitchBenchmark;
import io.quorate.bench.switching.SwitchCluster;
import io.quorate.bench.switching.SwitchOptions;
import io.quorate.bench.switching.SwitchReport;
import io.quorate.cli.command.OptionValues;
import io.quorate.kv.protocol.KvProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate bench switch}. */
@Command(
        name = "switch",
        description = {
            "Starts a cluster of server processes on this machine, changes its engine back and"
                    + " forth while writes are in flight, and measures how long they pause."
                    + " Between the changes it compares the engines.",
            "In the end every node must hold each acknowledged write exactly once."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:measured, and nothing was lost or done twice",
            "1:something was, or the cluster failed, or a call did without --kill",
            "2:wrong usage"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate bench switch",
            "  quorate bench switch --transports grpc,thrift --report switch.html",
            "  quorate bench switch --kill --changes 50 --seed 7 --json switch.json"
        })
final class BenchSwitchCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description = "Two engines; the first begins (default: ${DEFAULT-VALUE}).")
    private List<String> engines = List.of("raft", "paxos");

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "The transports, a cluster for each (default: ${DEFAULT-VALUE}).")
    private List<String> transports = List.of("grpc");

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            description = "How the client writes: grpc or thrift (default: ${DEFAULT-VALUE}).")
    private String protocol = KvProtocol.DEFAULT;

    @Option(
            names = "--changes",
            paramLabel = "N",
            description =
                    "How often the engine changes; there and back are two (default:"
                            + " ${DEFAULT-VALUE}).")
    private int changes = 20;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            description = "Writes of 100 bytes in flight (default: ${DEFAULT-VALUE}).")
    private int outstanding = 64;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description =
                    "How long an engine is measured between changes (default: ${DEFAULT-VALUE}).")
    private double seconds = 1;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description =
                    "How long each engine serves before it is first measured (default:"
                            + " ${DEFAULT-VALUE}).")
    private double warmUp = 10;

    @Option(
            names = "--kill",
            description =
                    "Kills a random node (SIGKILL) at a random moment of each change, and"
                            + " starts it again. Writes in flight there end with an unknown outcome.")
    private boolean kill;

    @Option(
            names = "--kill-within",
            paramLabel = "MILLIS",
            description =
                    "The latest moment of the first kill, from the request (default:"
                            + " ${DEFAULT-VALUE}). It then adapts, so that about half of the kills"
                            + " come before the answer.")
    private int killWithinMillis = 500;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "The seed of the nodes and moments of kills (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Option(
            names = "--logs",
            paramLabel = "FOLDER",
            description = "Keeps the nodes' output there, as TRANSPORT/node-N.log.")
    private @Nullable Path logs;

    @Mixin private KilledServers servers = new KilledServers();

    @Mixin private BenchRun run = new BenchRun();

    @Override
    public Integer call() throws IOException {
        return run.call("switch", spec.commandLine().getErr(), this::benchmark, this::print);
    }

    private BenchRun.Benchmark<SwitchReport> benchmark(Consumer<String> progress) {
        SwitchOptions options =
                new SwitchOptions(
                        engines,
                        transports,
                        protocol,
                        changes,
                        outstanding,
                        OptionValues.seconds("--seconds", seconds),
                        OptionValues.seconds("--warm-up", warmUp),
                        kill,
                        Duration.ofMillis(killWithinMillis),
                        seed);
        check();
        return new SwitchBenchmark(options, this::cluster, progress)::run;
    }

    private void check() {
        for (String option : List.of("--kill-within", "--seed")) {
            OptionRules.require(
                    kill || !spec.commandLine().getParseResult().hasMatchedOption(option),
                    option + " has no effect without --kill");
        }
        servers.check();
        engines.forEach(BenchSwitchCommand::checkEngine);
        transports.forEach(KilledServers::checkTransport);
        KvProtocol.all().named(protocol);
        if (logs != null) {
            OptionRules.checkFolder("--logs", logs);
        }
    }

    private static void checkEngine(String name) {
        EngineProvider engine = Providers.engines().named(name);
        Membership members = Membership.initial(Member.voters("a", "b", "c"));
        try {
            engine.beginning(1, members, Settings.defaults(engine));
        } catch (ConsensusException e) {
            throw new IllegalArgumentException(
                    "engine '" + name + "' cannot take over the state of another engine", e);
        }
    }

    private SwitchCluster cluster(Combination first) throws IOException {
        return new SwitchedServers(
                servers.start(first, "wal"),
                protocol,
                logs == null ? null : logs.resolve(first.transport()));
    }

    private int print(SwitchReport report) {
        return new SwitchReportText(report, spec.commandLine().getOut()).print();
    }
}
