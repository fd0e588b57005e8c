package io.quorate.bench.engine;

import io.quorate.api.Capability;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import io.quorate.bench.setup.Network;
import io.quorate.bench.setup.NetworkOptions;
import io.quorate.bench.setup.Section;
import io.quorate.bench.throughput.ClusterOptions;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.LeaderFailure;
import io.quorate.bench.throughput.Workload;
import io.quorate.bench.throughput.Write;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.GivenOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code quorate bench}. */
public final class EngineOptions extends ClusterOptions {

    private static final String WAL = "wal";
    private static final long IN_FLIGHT_BYTES = 16 << 20;

    /** About what engine and transport add to a command. */
    private static final int COMMAND_OVERHEAD_BYTES = 64;

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description = "The engines; one that is named twice is compared with itself (default:"
                    + " raft,paxos,mock; for your own case raft,paxos).")
    private @Nullable List<String> engines;

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "The transports (default: inmemory; with --processes, and for your own case, grpc).")
    private List<String> transports = List.of();

    @Option(
            names = "--storage",
            split = ",",
            paramLabel = "NAME",
            description = "The storages of the engines' logs (default: memory; for your own case wal).")
    private @Nullable List<String> storages;

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "N",
            description =
                    "Replicas of each cluster; several numbers are compared (default: 3, or as many as --rtt, --sites or --sync name).")
    private @Nullable List<Integer> nodeCounts;

    @Option(
            names = "--processes",
            description = "Runs each replica in a process of its own, and reaches it over TCP;"
                    + " otherwise all run in this process.")
    private boolean processes;

    @Option(
            names = "--outstanding",
            split = ",",
            paramLabel = "N",
            description =
                    "Closed loops: operations always in flight (default: 1,64,256; with --rtt 1,64,1024; fewer if large commands or a thin link would queue).")
    private @Nullable List<Integer> outstanding;

    @Option(
            names = "--reads",
            split = ",",
            paramLabel = "PERCENT",
            description = "The percentage of operations that are linearizable reads (default:" + " ${DEFAULT-VALUE}).")
    private List<Integer> reads = List.of(0);

    @Option(
            names = "--writes",
            split = ",",
            paramLabel = "KIND",
            description =
                    "submit at the leader; forward, which submits and reads at a follower; or propose at the leader, which is not exactly once (default: submit).")
    private List<Write> writes = List.of(Write.SUBMIT);

    @Option(
            names = "--workload",
            split = "[,:]",
            splitSynopsisLabel = ":",
            paramLabel = "PATH",
            description = "Your state machine and its commands: the jars, or folders of classes or jars,"
                    + " with a class that implements io.quorate.api.BenchmarkWorkload.")
    private List<Path> workloadPath = List.of();

    @Option(names = "--workload-class", paramLabel = "NAME", description = "That class, if there are several.")
    private @Nullable String workloadClass;

    @Mixin
    private NetworkOptions links = new NetworkOptions();

    @Option(
            names = "--fail-over",
            split = ",",
            paramLabel = "WHAT",
            description = "What of the leader fails at the end of each start, in turn: its process,"
                    + " whose connections close, or its machine, which falls silent; or none"
                    + " (default: process,machine, with 3 nodes or more).")
    private @Nullable List<LeaderFailure> failures;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long a cluster may take until its rate is flat"
                    + " (default: 10, with --processes 30, for each value of --writes and --reads).")
    private @Nullable Duration warmUpMax;

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description = "How often each case is measured, each time with two starts of its cluster, or"
                    + " with one if R is 1 (default: ${DEFAULT-VALUE}).")
    private int rounds = 5;

    @Option(
            names = "--dir",
            paramLabel = "FOLDER",
            description = "Where storages write, in a temporary folder (default: ${DEFAULT-VALUE}).")
    private Path directory = TemporaryFolder.SYSTEM;

    /** The replicas of the largest cluster. */
    private int nodes;

    /** That of the largest cluster. A smaller one has its first nodes. */
    private Network network = Network.NONE;

    private transient @Nullable UserWorkload userWorkload;

    /** Fills in the defaults that depend on other options, and checks all options. */
    public void check() {
        nodeCounts = nodeCounts();
        Checks.notEmpty("--nodes", nodeCounts);
        Checks.allInRange("--nodes", nodeCounts, 1, Checks.NODES_MAX);
        nodes = Collections.max(nodeCounts);
        Checks.writableFolder("--dir", directory);
        nodeCounts.forEach(links::check);
        network = links.check(nodes);
        checkParts();
        loadWorkload();
        outstanding = outstanding();
        warmUpMax = warmUpMax();
        Checks.notEmpty("--outstanding", outstanding);
        Checks.notEmpty("--reads", reads);
        Checks.allInRange("--reads", reads, 0, 100);
        Checks.nonEmptySet("--writes", writes.stream().map(Write::toString).toList());
        Checks.require(
                nodesMin() > 1 || !writes.contains(Write.FORWARD), "--writes forward needs a follower; raise --nodes");
        checkLoads(outstanding);
        checkFailures();
        checkSettings();
        combinations().forEach(EngineOptions::checkLimitsAndFiles);
    }

    /** Whether the user has described a case of their own, which should run as in production. */
    private boolean isOwnCase() {
        return hasWorkload() || links.isGiven() || settings.isGiven();
    }

    private boolean hasWorkload() {
        return !workloadPath.isEmpty() || workloadClass != null;
    }

    private void checkParts() {
        engines = engines();
        storages = storages();
        if (transports.isEmpty()) {
            transports = List.of(processes || isOwnCase() ? "grpc" : "inmemory");
        }
        Checks.notEmpty("--engines", engines);
        Checks.nonEmptySet("--transports", transports);
        Checks.nonEmptySet("--storage", storages);
        engines.forEach(Providers.engines()::named);
        storages.forEach(Providers.storages()::named);
        for (String name : transports) {
            boolean hasSockets = Providers.transports().named(name).crossesProcesses();
            Checks.require(
                    hasSockets || !processes,
                    "--transports " + name + " does not cross processes, which --processes needs");
            Checks.require(
                    hasSockets || !network.hasLinks(),
                    "--transports " + name + " has no connections, which --rtt and --bandwidth need");
        }
        Checks.require(
                network.syncs().isEmpty() || storages.equals(List.of(WAL)),
                "--sync would have no effect on another --storage than " + WAL);
    }

    private void loadWorkload() {
        if (hasWorkload()) {
            try {
                UserWorkload found = UserWorkload.find(workloadPath, workloadClass);
                userWorkload = found;
                workloadClass = found.className();
                sizes = List.of(found.meanCommandBytes(directory));
            } catch (IOException | IllegalStateException e) {
                throw new IllegalArgumentException(CommandRunner.message(e), e);
            }
        }
    }

    private void checkFailures() {
        if (failures == null) {
            failures = nodesMin() < LeaderFailure.NODES_MIN
                    ? List.of(LeaderFailure.NONE)
                    : List.of(LeaderFailure.PROCESS, LeaderFailure.MACHINE).subList(0, Math.min(2, rounds));
        }
        Checks.nonEmptySet("--fail-over", failures);
        Checks.require(
                rounds > 1 || failures.size() == 1, "--rounds 1 starts each cluster once, so it takes one --fail-over");
        boolean hasNone = failures.contains(LeaderFailure.NONE);
        Checks.require(!hasNone || failures.size() == 1, "--fail-over none goes with no other");
        Checks.require(
                hasNone || nodesMin() >= LeaderFailure.NODES_MIN,
                "--fail-over needs " + LeaderFailure.NODES_MIN + " nodes or more");
    }

    private static void checkLimitsAndFiles(Combination parts) {
        ReplicaConfig.limitsOf(parts);
        Section transport = Section.ofTransport(parts.transport());
        SettingProblem.refuse(Providers.transports()
                .named(parts.transport())
                .fileProblems(
                        transport.settingsOf(parts.variant().settings()),
                        ReplicaConfig.CERTIFIED_CLUSTER,
                        NodeId.of(1)));
    }

    /** Like {@link #check}, for {@code --overload}. Each workload is then the warm-up of a curve. */
    void checkOverload(GivenOptions given) {
        given.refuse(
                "does not go with --overload",
                "--outstanding",
                "--rates",
                "--reads",
                "--confidence",
                "--workload",
                "--workload-class",
                "--fail-over");
        failures = List.of(LeaderFailure.NONE);
        outstanding = List.of(OverloadBenchmark.WARM_UP_OUTSTANDING);
        Checks.require(!writes.contains(Write.PROPOSE), "--overload needs --writes submit or forward");
        check();
    }

    private List<String> engines() {
        if (engines != null) {
            return engines;
        }
        return isOwnCase() ? List.of("raft", "paxos") : List.of("raft", "paxos", "mock");
    }

    private List<String> storages() {
        return storages != null ? storages : List.of(isOwnCase() ? WAL : "memory");
    }

    /** By default, no more is in flight than a link carries in a second. */
    private List<Integer> outstanding() {
        if (outstanding != null) {
            return outstanding;
        }
        if (!isOwnCase()) {
            return List.of(1, 64, 256);
        }
        long perSecond = network.bitsPerSecond() / Byte.SIZE;
        long bytesMax = perSecond == 0 ? IN_FLIGHT_BYTES : Math.min(perSecond, IN_FLIGHT_BYTES);
        int size = sizes.stream().max(Integer::compare).orElse(0) + COMMAND_OVERHEAD_BYTES;
        int countMax = (int) Math.max(1, bytesMax / Math.max(1, size));
        return Stream.of(1, 64, network.roundTrips().isEmpty() ? 256 : 1_024)
                .map(count -> Math.min(count, countMax))
                .distinct()
                .toList();
    }

    @Override
    protected int nodes() {
        return nodes;
    }

    private int nodesMin() {
        return Collections.min(nodeCounts());
    }

    private List<Integer> nodeCounts() {
        return nodeCounts != null ? nodeCounts : List.of(links.nodes());
    }

    Network network() {
        return network;
    }

    @Nullable
    UserWorkload userWorkload() {
        return userWorkload;
    }

    /** Where nodes differ in their links or disks, it matters which one leads. */
    boolean isLedByFirst(Combination parts) {
        return links.isGiven() && can(parts, Capability.LEADERSHIP_TRANSFER);
    }

    private static boolean can(Combination parts, Capability capability) {
        return Providers.engines().named(parts.engine()).capabilities().contains(capability);
    }

    @Override
    protected List<Combination> parts() {
        List<Combination> all = Combination.all(engines(), transports, storages());
        return nodeCounts().size() == 1
                ? all
                : nodeCounts().stream()
                        .flatMap(count -> all.stream().map(parts -> parts.withNodes(count)))
                        .toList();
    }

    @Override
    protected List<Section> sections(Combination parts) {
        return List.of(
                Section.ofEngine(parts.engine()),
                Section.ofTransport(parts.transport()),
                Section.ofStorage(parts.storage()),
                Section.ofServer(ReplicaConfig.LIMITS));
    }

    @Override
    protected List<String> config(Combination combination) {
        return EngineAdvice.config(combination, parts());
    }

    @Override
    protected List<String> caveats() {
        return EngineAdvice.caveats(this, parts());
    }

    @Override
    public List<LeaderFailure> failures(Combination parts) {
        return failures == null || failures.contains(LeaderFailure.NONE) || !can(parts, Capability.FAIL_OVER)
                ? List.of()
                : failures;
    }

    @Override
    protected boolean needsAgreement() {
        return hasWorkload();
    }

    @Override
    protected Duration syncMin() {
        return network.syncs().stream().min(Duration::compareTo).orElse(Duration.ZERO);
    }

    @Override
    public List<Workload> workloads() {
        List<Workload> all = new ArrayList<>();
        for (int size : sizes) {
            for (int percent : reads) {
                outstanding()
                        .forEach(count -> all.add(Workload.closed(size, count).withReads(percent)));
                rates.forEach(rate -> all.add(Workload.open(size, rate).withReads(percent)));
            }
        }
        return all.stream().flatMap(load -> writes.stream().map(load::by)).toList();
    }

    @Override
    public List<Workload> warmUps() {
        Workload heaviest = Workload.closed(sizes.get(0), Collections.max(outstanding()));
        return reads.stream()
                .map(heaviest::withReads)
                .flatMap(load -> writes.stream().map(load::by))
                .toList();
    }

    @Override
    public Duration warmUpMax() {
        return warmUpMax != null
                ? warmUpMax
                : Duration.ofSeconds(processes ? 30 : 10).multipliedBy((long) writes.size() * reads.size());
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
        return storages().stream()
                .anyMatch(name -> Providers.storages().named(name).survivesProcess());
    }
}
