package io.quorate.bench.engine;

import io.quorate.api.Providers;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import io.quorate.bench.throughput.ClusterOptions;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Workload;
import io.quorate.bench.throughput.Write;
import io.quorate.cli.command.GivenOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code quorate bench}. */
public final class EngineOptions extends ClusterOptions {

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
    int nodes = 3;

    @Option(
            names = "--processes",
            description =
                    "Runs each replica in a process of its own, and reaches it over TCP;"
                            + " otherwise all run in this process.")
    private boolean processes;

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
            names = "--writes",
            split = ",",
            paramLabel = "KIND",
            description =
                    "propose or submit at the leader, or forward: submit at a follower (default: ${DEFAULT-VALUE}).")
    private List<Write> writes = List.of(Write.PROPOSE);

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description =
                    "How long a cluster may take until its rate is flat"
                            + " (default: 10, with --processes 30, for each kind of write).")
    private @Nullable Duration warmUpMax;

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description =
                    "How often each case is measured, each time with two starts of its cluster, or"
                            + " with one if R is 1 (default: ${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description =
                    "Where storages write, in a temporary folder (default: ${DEFAULT-VALUE}).")
    private Path directory = TemporaryFolder.SYSTEM;

    /** Fills in the defaults that depend on other options, and checks all options. */
    public void check() {
        warmUpMax = warmUpMax();
        if (transports.isEmpty()) {
            transports = List.of(processes ? "grpc" : "inmemory");
        }
        Checks.notEmpty("--engines", engines);
        Checks.nonEmptySet("--transports", transports);
        Checks.nonEmptySet("--storage", storages);
        Checks.notEmpty("--outstanding", outstanding);
        Checks.notEmpty("--reads", reads);
        Checks.allInRange("--reads", reads, 0, 100);
        Checks.nonEmptySet("--writes", writes.stream().map(Write::toString).toList());
        Checks.require(
                nodes > 1 || !writes.contains(Write.FORWARD),
                "--writes forward needs a follower; raise --nodes");
        checkLoads(outstanding, nodes);
        Checks.writableFolder("--dir", directory);
        engines.forEach(Providers.engines()::named);
        storages.forEach(Providers.storages()::named);
        for (String name : transports) {
            Checks.require(
                    Providers.transports().named(name).crossesProcesses() || !processes,
                    "--transports " + name + " does not cross processes, which --processes needs");
        }
    }

    /**
     * Like {@link #check}, for {@code --overload}. Each workload is then the warm-up of a curve.
     */
    void checkOverload(GivenOptions given) {
        given.refuse(
                "does not go with --overload",
                "--outstanding",
                "--rates",
                "--reads",
                "--confidence");
        outstanding = List.of(OverloadBenchmark.WARM_UP_OUTSTANDING);
        if (!given.has("--writes")) {
            writes = List.of(Write.SUBMIT);
        }
        Checks.require(
                !writes.contains(Write.PROPOSE), "--overload needs --writes submit or forward");
        check();
    }

    @Override
    public List<Combination> combinations() {
        return Combination.all(engines, transports, storages);
    }

    @Override
    public List<Workload> workloads() {
        List<Workload> all = new ArrayList<>();
        for (int size : sizes) {
            for (int percent : reads) {
                outstanding.forEach(
                        count -> all.add(Workload.closed(size, count).withReads(percent)));
                rates.forEach(rate -> all.add(Workload.open(size, rate).withReads(percent)));
            }
        }
        return all.stream().flatMap(load -> writes.stream().map(load::by)).toList();
    }

    @Override
    public List<Workload> warmUps() {
        return writes.stream()
                .map(Workload.closed(sizes.get(0), Collections.max(outstanding))::by)
                .toList();
    }

    @Override
    public Duration warmUpMax() {
        return warmUpMax != null
                ? warmUpMax
                : Duration.ofSeconds(processes ? 30 : 10).multipliedBy(writes.size());
    }

    @Override
    public int rounds() {
        return rounds;
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public boolean isInProcess() {
        return !processes;
    }

    @Override
    public boolean isDurable() {
        return storages.stream()
                .anyMatch(name -> Providers.storages().named(name).survivesProcess());
    }
}
