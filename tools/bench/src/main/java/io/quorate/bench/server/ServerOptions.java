package io.quorate.bench.server;

import com.google.common.io.Closer;
import io.quorate.admin.status.ShellWord;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.cluster.ServerNode;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import io.quorate.bench.setup.ConfigLines;
import io.quorate.bench.setup.Section;
import io.quorate.bench.throughput.ClusterOptions;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Workload;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.kv.KvStoreProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code quorate bench server}. */
final class ServerOptions extends ClusterOptions {

    private static final int CONNECTIONS_MAX = 1_024;
    private static final int ROUNDS_TO_COMPARE = 3;
    private static final int KUBERNETES_SIZE = 1_024;
    private static final int KUBERNETES_CLIENTS = 8;
    private static final int KUBERNETES_ROUNDS = 5;
    private static final Duration KUBERNETES_STRETCH = Duration.ofSeconds(5);
    private static final List<Integer> OUTSTANDING = List.of(1, 64);

    /**
     * The default numbers of operations in flight for a running cluster. They rise in small steps, so that the cluster
     * is not overloaded.
     */
    private static final List<Integer> OUTSTANDING_RISING = List.of(1, 4, 16, 64, 256);

    /** What the clients do. */
    enum Operation {
        PUT,
        GET,
        MIXED,
        TRANSACTION;

        /** Converts a workload of puts into one of this operation. */
        Workload convert(Workload puts) {
            return switch (this) {
                case PUT -> puts;
                case GET -> puts.withReads(100);
                case MIXED -> puts.withReads(50);
                case TRANSACTION -> puts.withTransactions();
            };
        }
    }

    /** The addresses of a running cluster; empty if the benchmark starts its own clusters. */
    private List<String> endpoints = List.of();

    /** Whether the engines are compared in scratch namespaces of the running cluster. */
    private transient boolean hasScratch;

    /** The replicas of a scratch namespace; 0 for the cluster's default. */
    private transient int replicas;

    /** Where the scratch namespaces are, in words. */
    private transient String place = "";

    Keys keys = Keys.DEFAULT;

    @Option(
            names = "--operations",
            split = ",",
            paramLabel = "NAME",
            description =
                    "What clients do: put, get, mixed, transaction (default: each of them; to compare on a running cluster put,get).")
    private List<Operation> operations = List.of(Operation.values());

    @Option(
            names = "--keys",
            paramLabel = "N",
            description = "How many keys there are; each write has a new value (default: 200000, or as"
                    + " many values as fit into 256 MiB).")
    private transient @Nullable Integer keyCount;

    @Option(
            names = "--distribution",
            paramLabel = "NAME",
            description = "How keys are chosen: uniform, or zipfian for a few hot ones (default:" + " uniform).")
    private transient Keys.Distribution distribution = Keys.Distribution.UNIFORM;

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
                    "Closed loops: operations always in flight (default: 1,64; for the capacity of a running cluster"
                            + " 1,4,16,64,256; with --rates none).")
    private List<Integer> outstanding = List.of();

    @Option(
            names = "--within",
            paramLabel = "MILLIS",
            converter = Durations.Millis.class,
            description = "A running cluster keeps up while 99 of 100 operations take no longer (default:" + " 100).")
    Duration latencyMax = Duration.ofMillis(100);

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description =
                    "The engines of the clusters that it starts (default: raft), or those to compare on a running one.")
    private List<String> engines = List.of("raft");

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "The transports between the nodes that it starts (default: grpc).")
    private List<String> transports = List.of("grpc");

    @Option(
            names = "--stores",
            split = ",",
            paramLabel = "NAME",
            description = "Their stores of keys and values (default: rocksdb).")
    private List<String> stores = List.of("rocksdb");

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Their nodes, or the replicas of a scratch namespace (default: 3).")
    private int nodes = 3;

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description =
                    "How often each case is measured, twice in each round, or once if R is 1; a cluster of this command starts anew each time"
                            + " (default: 1; to compare several clusters 3).")
    private @Nullable Integer rounds;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long a cluster may take until its rate is flat (default: 30).")
    private Duration warmUpMax = Duration.ofSeconds(30);

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description = "Where the nodes keep their data, in a folder that is removed in the end"
                    + " (default: the one for temporary files).")
    private Path directory = TemporaryFolder.SYSTEM;

    /**
     * Fills in the defaults that depend on other options, and checks all options.
     *
     * @param running the addresses of the running cluster; empty if there is none
     */
    void check(List<String> running) {
        endpoints = running;
        if (outstanding.isEmpty() && rates.isEmpty()) {
            outstanding = isRising() ? OUTSTANDING_RISING : OUTSTANDING;
        }
        Checks.require(keyCount == null || keyCount >= 1, "--keys " + keyCount + " is less than 1");
        keys = new Keys(keyCount == null ? 0 : keyCount, distribution);
        Checks.notEmpty("--engines", engines);
        Checks.nonEmptySet("--transports", transports);
        Checks.nonEmptySet("--stores", stores);
        Checks.nonEmptySet("--operations", operations);
        Checks.notEmpty("--connections", connections);
        Checks.allInRange("--connections", connections, 1, CONNECTIONS_MAX);
        checkLoads(outstanding);
        Checks.writableFolder("--data", directory);
        Checks.require(latencyMax.toNanos() > 0, "--within must be more than 0");
        engines.forEach(Providers.engines()::named);
        if (running.isEmpty()) {
            transports.forEach(Checks::crossesProcesses);
            stores.forEach(KvStoreProvider.all()::named);
        }
        checkSettings();
        rounds = rounds();
    }

    /** As {@link #check}, to compare engines or their settings on a running cluster. */
    void checkComparison(List<String> running, GivenOptions given) {
        hasScratch = true;
        replicas = given.has("--nodes") ? nodes : 0;
        operations = given.has("--operations") ? operations : List.of(Operation.PUT, Operation.GET);
        Checks.require(given.has("--engines"), "name the engine of the scratch namespaces with --engines");
        check(running);
        Checks.require(
                combinations().size() > 1,
                "to compare on a running cluster, name two --engines, or --vary a setting; for its capacity, leave out --engines and --set");
        Checks.require(
                replicas <= 5 && (replicas == 0 || replicas % 2 == 1),
                "--nodes " + nodes + " is not 1, 3 or 5, as a namespace's replicas are");
    }

    /** Whether the load rises in steps, to find the capacity of a running cluster. */
    private boolean isRising() {
        return !endpoints.isEmpty() && !hasScratch;
    }

    int replicas() {
        return replicas;
    }

    /** Fills in the defaults of {@code --kubernetes}, which has one case, and checks all options. */
    void checkKubernetes(GivenOptions given) {
        operations = List.of(Operation.TRANSACTION);
        sizes = given.has("--sizes") ? sizes : List.of(KUBERNETES_SIZE);
        outstanding = outstanding.isEmpty() ? List.of(KUBERNETES_CLIENTS) : outstanding;
        stretch = given.has("--seconds") ? stretch : KUBERNETES_STRETCH;
        rounds = rounds == null ? KUBERNETES_ROUNDS : rounds;
        check(List.of());
        Checks.require(
                workloads().size() * combinations().size() == 1,
                "--kubernetes takes one value each of --sizes, --outstanding, --engines, --transports and --stores");
    }

    /** Starts a cluster of these parts, and waits until it serves. */
    ServerCluster startCluster(Combination parts, Closer closer) throws IOException, InterruptedException {
        LocalClusterConfig local =
                new LocalClusterConfig("bench", parts.engine(), parts.transport(), "wal", parts.storage(), nodes);
        List<String> sets = parts.variant().settings().entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toList();
        ServerCluster servers = new ServerCluster(local, sets, directory, closer);
        Cluster<ServerNode> cluster = servers.cluster();
        cluster.start();
        if (!servers.write(0).join().isDone()) {
            throw new IllegalStateException("the cluster does not serve: " + cluster.describe());
        }
        return servers;
    }

    /**
     * Records the engine, transport, store and number of nodes that a running cluster has reported, so that the
     * benchmark's report names them.
     */
    void setParts(String engine, String transport, String store, int size) {
        engines = List.of(engine);
        setTransportAndStore(transport, store);
        nodes = size;
    }

    void setTransportAndStore(String transport, String store) {
        transports = List.of(transport);
        stores = List.of(store);
    }

    /** Records where the scratch namespaces are, so that the report says so. */
    void setPlace(List<Integer> holders, NodeId leader) {
        nodes = holders.size();
        place = "Measured in scratch namespaces on the nodes %s, led by node %s.".formatted(holders, leader);
    }

    void describeKeys(Consumer<String> progress) {
        sizes.forEach(size -> progress.accept(keys.describe(size)));
    }

    /**
     * One closed-loop workload for each kind of operation, with the first of the configured value sizes and the first
     * of the configured connection counts.
     */
    List<Workload> eachOperation(int inFlight) {
        Workload puts = Workload.closed(sizes.get(0), inFlight).over(connections.get(0));
        return operations.stream().map(operation -> operation.convert(puts)).toList();
    }

    /**
     * The workloads, grouped into ramps. The workloads of a ramp differ only in intensity, and are ordered from the
     * lightest to the heaviest.
     */
    List<List<Workload>> ramps() {
        List<List<Workload>> all = new ArrayList<>();
        for (Operation operation : operations) {
            for (int size : sizes) {
                for (int count : connections) {
                    for (List<Workload> ramp : rampsOfPuts(size)) {
                        all.add(ramp.stream()
                                .map(puts -> operation.convert(puts).over(count))
                                .toList());
                    }
                }
            }
        }
        return all;
    }

    /**
     * Two series of put workloads of rising intensity: a closed-loop one and an open-loop one. For the capacity of a
     * running cluster, each begins with one operation in flight.
     */
    private List<List<Workload>> rampsOfPuts(int size) {
        List<Workload> first = isRising() ? List.of(Workload.closed(size, 1)) : List.of();
        return Stream.of(
                        outstanding.stream()
                                .sorted()
                                .map(count -> Workload.closed(size, count))
                                .toList(),
                        rates.stream()
                                .sorted()
                                .map(rate -> Workload.open(size, rate))
                                .toList())
                .filter(ramp -> !ramp.isEmpty())
                .map(ramp ->
                        Stream.concat(first.stream(), ramp.stream()).distinct().toList())
                .toList();
    }

    @Override
    protected List<Combination> parts() {
        return Combination.all(engines, transports, stores);
    }

    /** A namespace has only the settings of its engine for itself. */
    @Override
    protected List<Section> sections(Combination parts) {
        Section engine = Section.ofEngine(parts.engine());
        return hasScratch
                ? List.of(engine)
                : List.of(
                        engine,
                        Section.ofTransport(parts.transport()),
                        Section.ofStorage("wal"),
                        Section.of("kv", KvStoreProvider.all().named(parts.storage())),
                        Section.ofServer("consensus"),
                        Section.ofServer("kv"));
    }

    @Override
    protected List<String> config(Combination chosen) {
        if (!ConfigLines.isFitForProduction(chosen.engine())) {
            return List.of();
        }
        Map<String, String> given = chosen.variant().settings();
        Map<String, String> all = new TreeMap<>(given);
        all.put("consensus.engine", chosen.engine());
        if (!hasScratch) {
            all.put("consensus.transport", chosen.transport());
            all.put("kv.store", chosen.storage());
        }
        List<String> lines = new ArrayList<>(ConfigLines.toml(all));
        lines.add("# for a cluster that has run before:");
        lines.add(Section.ofEngine(chosen.engine()).valuesOf(given).entrySet().stream()
                .map(each -> " --set " + ShellWord.of(each.getKey() + "=" + each.getValue()))
                .collect(Collectors.joining("", "# quorate cluster switch-engine " + chosen.engine(), "")));
        return lines;
    }

    @Override
    protected List<String> caveats() {
        return hasScratch
                ? List.of(
                        place,
                        "Each namespace has stayed for all rounds, so a lucky one is not averaged out; a second run makes new ones.",
                        "The cluster's other clients share its processors, disks and links, and count in the bytes between nodes.",
                        "No fail-over was measured, since that would harm them; 'quorate bench --rtt' measures one.")
                : List.of(
                        "Not modelled: a network. All servers and their client share this machine's processors and disk.",
                        "No fail-over was measured; 'quorate bench failover' does that.");
    }

    @Override
    protected int nodes() {
        return nodes;
    }

    @Override
    public List<Workload> workloads() {
        return ramps().stream().flatMap(List::stream).distinct().toList();
    }

    /**
     * Warms up every kind of operation, since each runs different code, which the JIT compiler must compile before it
     * is measured.
     */
    @Override
    public List<Workload> warmUps() {
        return eachOperation(outstanding.isEmpty() ? 1 : Collections.max(outstanding));
    }

    @Override
    public Duration warmUpMax() {
        return warmUpMax;
    }

    @Override
    public int rounds() {
        if (rounds != null) {
            return rounds;
        }
        return combinations().size() > 1 ? ROUNDS_TO_COMPARE : 1;
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public boolean isInProcess() {
        return false;
    }

    @Override
    public boolean isDurable() {
        return true;
    }
}
