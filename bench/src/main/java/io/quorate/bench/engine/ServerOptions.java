package io.quorate.bench.engine;

import static io.quorate.bench.engine.OptionRules.once;
import static io.quorate.bench.engine.OptionRules.require;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The options of the benchmark of key-value servers.
 *
 * @param endpoints where a running cluster serves; none if the benchmark starts its own
 * @param engines names of engines; one that is named twice is compared with itself
 * @param transports their names, each once
 * @param stores their names, each once
 * @param nodes nodes of each cluster
 * @param operations what is done; each is measured
 * @param sizes bytes of a value; each is measured
 * @param keys the keys of the operations
 * @param connections the connections that share the operations; each number is measured
 * @param outstanding operations in flight, for closed loops; each is measured
 * @param rates operations a second, for open loops; each is measured
 * @param latencyMax how long 99 of 100 operations may take, or a running cluster does not keep up
 * @param stretch how long each case is measured in each round
 * @param warmUpMax how long a cluster may take until its rate is flat
 * @param rounds how often each case is measured
 * @param confidence how often intervals must hold the true ratio
 * @param directory where clusters write, each run in a folder of its own
 */
public record ServerOptions(
        List<String> endpoints,
        List<String> engines,
        List<String> transports,
        List<String> stores,
        int nodes,
        List<ServerOperation> operations,
        List<Integer> sizes,
        Keys keys,
        List<Integer> connections,
        List<Integer> outstanding,
        List<Integer> rates,
        Duration latencyMax,
        Duration stretch,
        Duration warmUpMax,
        int rounds,
        double confidence,
        Path directory)
        implements ClusterOptions {

    private static final int CONNECTIONS_MAX = 1_024;

    /**
     * Checks everything but names.
     *
     * @throws IllegalArgumentException that names the first option that makes no sense
     */
    public ServerOptions {
        endpoints = List.copyOf(endpoints);
        engines = List.copyOf(engines);
        transports = once("--transports", transports);
        stores = once("--stores", stores);
        operations = once("--operations", operations);
        sizes = once("--sizes", sizes);
        connections = once("--connections", connections);
        outstanding = List.copyOf(outstanding);
        rates = List.copyOf(rates);
        require(!engines.isEmpty(), "--engines names none");
        require(!operations.isEmpty(), "--operations names none");
        require(!connections.isEmpty(), "--connections has no number");
        require(
                !outstanding.isEmpty() || !rates.isEmpty(),
                "--outstanding and --rates have no number");
        OptionRules.inRange("--connections", connections, CONNECTIONS_MAX);
        OptionRules.checkLoads(sizes, outstanding, rates);
        OptionRules.checkRuns(stretch, warmUpMax, rounds, confidence);
        OptionRules.checkFolder("--data", directory);
        require(latencyMax.toNanos() > 0, "--within must be more than 0");
    }

    /** The same for a running cluster, once its parts are known. */
    public ServerOptions ofCluster(String engine, String transport, String store, int size) {
        return new ServerOptions(
                endpoints,
                List.of(engine),
                List.of(transport),
                List.of(store),
                size,
                operations,
                sizes,
                keys,
                connections,
                outstanding,
                rates,
                latencyMax,
                stretch,
                warmUpMax,
                rounds,
                confidence,
                directory);
    }

    @Override
    public List<Combination> combinations() {
        return Combination.all(engines, transports, stores);
    }

    /** One operation at a time, of each kind. */
    List<Workload> lightLoads() {
        Workload writes = Workload.closed(sizes.get(0), 1).over(connections.get(0));
        return operations.stream().map(operation -> operation.of(writes)).toList();
    }

    /**
     * Loads of the same kind, each list from the lightest to the heaviest. On a running cluster
     * each begins with one operation at a time.
     */
    List<List<Workload>> ladders() {
        List<List<Workload>> all = new ArrayList<>();
        for (ServerOperation operation : operations) {
            for (int size : sizes) {
                for (int number : connections) {
                    List<Workload> closed = new ArrayList<>();
                    List<Workload> open = new ArrayList<>();
                    outstanding.stream()
                            .sorted()
                            .forEach(many -> closed.add(Workload.closed(size, many)));
                    rates.stream().sorted().forEach(rate -> open.add(Workload.open(size, rate)));
                    for (List<Workload> ladder : List.of(closed, open)) {
                        if (!ladder.isEmpty()) {
                            beginLight(ladder);
                            ladder.replaceAll(writes -> operation.of(writes).over(number));
                            all.add(ladder);
                        }
                    }
                }
            }
        }
        return all;
    }

    private void beginLight(List<Workload> ladder) {
        Workload light = Workload.closed(ladder.get(0).size(), 1);
        if (!endpoints.isEmpty() && !ladder.get(0).equals(light)) {
            ladder.add(0, light);
        }
    }

    @Override
    public List<Workload> workloads() {
        return ladders().stream().flatMap(List::stream).distinct().toList();
    }

    /** Each operation has code of its own that becomes fast. */
    @Override
    public List<Workload> warmUps() {
        int many = outstanding.isEmpty() ? 1 : Collections.max(outstanding);
        Workload writes = Workload.closed(sizes.get(0), many).over(connections.get(0));
        return operations.stream().map(operation -> operation.of(writes)).toList();
    }
}
