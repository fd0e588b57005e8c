package io.quorate.bench.command;

import io.quorate.bench.engine.ClusterBenchmark;
import io.quorate.bench.engine.EngineReport;
import io.quorate.bench.engine.Keys;
import io.quorate.bench.engine.ServerOperation;
import io.quorate.bench.engine.ServerOptions;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvProtocol;
import java.io.IOException;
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

/** {@code quorate bench server}. */
@Command(
        name = "server",
        description = {
            "Measures what clients of the key-value server get: puts, gets, both mixed, and"
                    + " transactions of a get and a put.",
            "Starts clusters of server processes on this machine and compares them, or measures"
                    + " the running cluster that --endpoints or --dir names (no variable does), and"
                    + " tells what it is good for and what limits it. There it writes to a column"
                    + " family of its own, removes it in the end, begins with one operation at a"
                    + " time, and does more only while the cluster keeps up."
        },
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:measured",
            "1:an operation failed, a cluster did, or a running one did not keep up with --rates",
            "2:wrong usage",
            "6:the running cluster did not answer"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate bench server",
            "  quorate bench server --engines raft,paxos --stores rocksdb,memory --report out.html",
            "  quorate bench server --operations put --sizes 100,10000 --connections 1,50",
            "  quorate bench server --operations mixed --keys 2000000 --distribution zipfian",
            "  quorate bench server --endpoints db1:50051,db2:50051,db3:50051",
            "  quorate bench server --dir my-cluster --operations put --rates 1000 --within 20"
        })
final class BenchServerCommand implements Callable<Integer>, Endpoints.AskedByNameOnly {

    private static final List<Integer> OUTSTANDING = List.of(1, 64);

    /** A running cluster gets more work step by step. */
    private static final List<Integer> OUTSTANDING_RISING = List.of(1, 4, 16, 64, 256);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--operations",
            split = ",",
            paramLabel = "NAME",
            description = "What clients do: put, get, mixed, transaction (default: each of them).")
    private List<ServerOperation> operations = List.of(ServerOperation.values());

    @Mixin private LoadOptions load = new LoadOptions();

    @Option(
            names = "--keys",
            paramLabel = "N",
            description =
                    "How many keys there are; each write has a new value (default: 200000, or as"
                            + " many values as fit into 256 MiB).")
    private @Nullable Integer keys;

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description =
                    "How keys are chosen: uniform, or zipfian for a few hot ones (default:"
                            + " uniform).")
    private Keys.Distribution distribution = Keys.Distribution.UNIFORM;

    @Option(
            names = "--connections",
            split = ",",
            paramLabel = "N",
            description = "Clients that share the operations (default: ${DEFAULT-VALUE}).")
    private List<Integer> connections = List.of(1);

    @Option(
            names = "--outstanding",
            split = ",",
            paramLabel = "N",
            description =
                    "Closed loops: operations always in flight (default: 1,64; of a running cluster"
                            + " 1,4,16,64,256; with --rates none).")
    private @Nullable List<Integer> outstanding;

    @Option(
            names = "--within",
            paramLabel = "MILLIS",
            description =
                    "A running cluster keeps up while 99 of 100 operations take no longer (default:"
                            + " ${DEFAULT-VALUE}).")
    private double withinMillis = 100;

    @Mixin private OwnClusterOptions own = new OwnClusterOptions();

    @Mixin private Endpoints endpoints = new Endpoints();

    @Mixin private BenchRun run = new BenchRun();

    @Override
    public Integer call() throws IOException {
        return run.call("engines", spec.commandLine().getErr(), this::benchmark, this::print);
    }

    private BenchRun.Benchmark<EngineReport> benchmark(Consumer<String> progress) {
        if (endpoints.nameCluster()) {
            own.given()
                    .ifPresent(
                            option -> {
                                throw new UsageException(
                                        option
                                                + " is for a cluster that this command starts, and"
                                                + " not for a running one");
                            });
            KvClientConfig config = endpoints.config();
            ServerOptions options = options(config.endpoints(), OUTSTANDING_RISING);
            describe(options, progress);
            return () -> {
                try (KvClient client = Endpoints.create(config)) {
                    endpoints.requireSameCluster(client);
                }
                return new RunningCluster(config, endpoints.again(), options, progress).measure();
            };
        }
        own.check();
        ServerOptions options = options(List.of(), OUTSTANDING);
        String protocol = endpoints.protocol();
        KvProtocol.all().named(protocol);
        describe(options, progress);
        OwnClusters clusters = new OwnClusters(options, protocol, endpoints.timeout());
        return () -> new ClusterBenchmark(options, clusters, progress).run();
    }

    private static void describe(ServerOptions options, Consumer<String> progress) {
        options.sizes().forEach(size -> progress.accept(options.keys().describe(size)));
    }

    private ServerOptions options(List<String> running, List<Integer> outstandingDefault) {
        if (keys != null && keys < 1) {
            throw new UsageException("--keys " + keys + " is less than 1");
        }
        List<Integer> loops = load.rates().isEmpty() ? outstandingDefault : List.of();
        return new ServerOptions(
                running,
                own.engines(),
                own.transports(),
                own.stores(),
                own.nodes(),
                operations,
                load.sizes(),
                new Keys(keys == null ? 0 : keys, distribution),
                connections,
                outstanding == null ? loops : outstanding,
                load.rates(),
                Duration.ofNanos(Math.round(withinMillis * 1e6)),
                load.stretch(),
                OptionValues.seconds("--warm-up", own.warmUp()),
                own.rounds(),
                own.confidence(),
                own.data());
    }

    private int print(EngineReport report) {
        return new EngineReportText(report).print(spec.commandLine().getOut());
    }
}
