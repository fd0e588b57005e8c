package io.quorate.bench.groups;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.io.Closer;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.Threads;
import io.quorate.bench.load.WarmUp;
import io.quorate.bench.report.DiskProbe;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Interleaving;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures a cluster with many groups: at its start, when idle, under load, after one node is killed, and after all
 * nodes are killed.
 */
final class GroupsBenchmark {
    /** Right after a node is killed, this many of the groups that it led each get a write. */
    private static final int ASKED = 32;

    private static final int WARM_UP_WINDOW = 8;
    private static final Duration CRASH_LOAD = Duration.ofSeconds(1);

    private record Failover(double askedWriteSeconds, GroupsReport.Course course) {}

    private final GroupsOptions options;
    private final Consumer<String> progress;
    private final GroupCluster cluster;
    private final GroupWrites writes;
    private final int active;

    private GroupsBenchmark(GroupsOptions options, Consumer<String> progress, GroupCluster cluster) {
        this.options = options;
        this.progress = progress;
        this.cluster = cluster;
        this.writes = new GroupWrites(cluster, options);
        this.active = Math.min(options.active, options.groups);
    }

    /** Runs the benchmark in a temporary folder in {@code parent}. */
    static GroupsReport run(GroupsOptions options, Path parent, Consumer<String> progress)
            throws IOException, InterruptedException {
        Machine machine = Machine.now(progress);
        try (Closer closer = Closer.create()) {
            Path folder = TemporaryFolder.create(parent, closer);
            double syncMicros = DiskProbe.syncMicros(folder);
            return new GroupsBenchmark(options, progress, new GroupCluster(options, folder, closer))
                    .run(machine, syncMicros);
        }
    }

    private GroupsReport run(Machine machine, double syncMicros) throws IOException, InterruptedException {
        GroupsReport.Course start = start("starting three nodes");
        progress.accept("writing once to each group");
        writes.writeOnce(IntStream.range(0, options.groups).boxed().toList(), cluster.routes()::get);
        cluster.awaitBalance(System.nanoTime());
        cluster.awaitSleep();
        long heapBytes = cluster.running().stream()
                .mapToLong(ChildNode::liveHeapBytes)
                .max()
                .orElseThrow();
        double idleCores = measureIdleCores();
        List<GroupsReport.Calls> calls = measureLoads();
        Failover failover = killOneNode();
        GroupsReport.Course rebalance = restartKilledNode();
        killAllUnderLoad();
        GroupsReport.Course restart = start("starting all nodes again");
        progress.accept("looking for the acknowledged writes");
        GroupWrites.Audit audit = writes.audit();
        return new GroupsReport(
                machine,
                syncMicros,
                options,
                start.lastLeading().stream().mapToInt(Integer::intValue).sum(),
                cluster.threadsMax(),
                idleCores,
                heapBytes,
                audit.acknowledged(),
                audit.lost(),
                audit.repeated(),
                calls,
                GroupsReport.Throughput.among(calls),
                failover.askedWriteSeconds,
                start,
                failover.course,
                rebalance,
                restart);
    }

    private GroupsReport.Course start(String what) throws IOException, InterruptedException {
        progress.accept(what);
        long begin = System.nanoTime();
        cluster.start();
        return cluster.awaitLeaders(begin);
    }

    private double measureIdleCores() throws InterruptedException {
        progress.accept("watching the idle nodes");
        // Wait before measuring, because the JIT compiler is still busy after the start.
        TimeUnit.NANOSECONDS.sleep(options.stretch.toNanos());
        Map<ChildNode, Long> before =
                Maps.toMap(cluster.running(), node -> node.jvm().cpuNanos());
        long begin = System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(2 * options.stretch.toNanos());
        double nanos = (double) (System.nanoTime() - begin);
        return before.entrySet().stream()
                .mapToDouble(node -> (node.getKey().jvm().cpuNanos() - node.getValue()) / nanos)
                .max()
                .orElseThrow();
    }

    private List<GroupsReport.Calls> measureLoads() throws InterruptedException {
        List<GroupLoad> loads = GroupLoad.all(active);
        progress.accept("warming up");
        for (GroupLoad load : loads) {
            WarmUp.run(begin(load), WARM_UP_WINDOW, options.warmUpMax);
        }
        ListMultimap<GroupLoad, Measurement> rounds = ArrayListMultimap.create();
        for (int round = 1; round <= options.rounds; round++) {
            progress.accept("round " + round + " of " + options.rounds);
            for (GroupLoad load : Interleaving.of(loads, round)) {
                rounds.put(load, Measurement.take(begin(load), options.stretch, Measurement.StopRule.NEVER));
            }
        }
        return loads.stream()
                .map(load -> GroupsReport.Calls.of(load, rounds.get(load), rounds.get(load.base())))
                .toList();
    }

    private Load begin(GroupLoad load) {
        return Load.closed(new GroupTarget(cluster, writes, load), options.outstanding);
    }

    /** Kills the node that leads the most groups, and writes to some of those groups through the other nodes. */
    private Failover killOneNode() throws InterruptedException {
        cluster.awaitBalance(System.nanoTime());
        cluster.awaitSleep();
        ChildNode victim = Collections.max(
                cluster.running(),
                Comparator.comparingLong(node -> node.ledGroups().count()));
        List<Integer> led = new ArrayList<>(victim.ledGroups().boxed().toList());
        Collections.shuffle(led, new Random(1));
        progress.accept("killing a node that leads " + led.size() + " of the groups");
        long begin = System.nanoTime();
        victim.jvm().kill();
        List<ChildNode> others = cluster.running();
        CompletableFuture<Double> asked = CompletableFuture.supplyAsync(
                () -> {
                    writes.writeOnce(
                            led.subList(0, Math.min(ASKED, led.size())), group -> others.get(group % others.size()));
                    return (System.nanoTime() - begin) / 1e9;
                },
                task -> Threads.start("bench-asked", task));
        GroupsReport.Course course = cluster.awaitLeaders(begin);
        return new Failover(asked.join(), course);
    }

    private GroupsReport.Course restartKilledNode() throws IOException, InterruptedException {
        progress.accept("starting that node again");
        long begin = System.nanoTime();
        cluster.start();
        return cluster.awaitBalance(begin);
    }

    private void killAllUnderLoad() throws InterruptedException {
        progress.accept("killing all nodes under load");
        try (Load load = begin(new GroupLoad(GroupLoad.Call.SUBMIT, active, GroupLoad.Place.LEADER))) {
            TimeUnit.NANOSECONDS.sleep(CRASH_LOAD.toNanos());
            cluster.running().forEach(node -> node.jvm().kill());
            load.stop();
        }
    }
}
