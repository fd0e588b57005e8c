package io.quorate.bench.server;

import com.google.common.io.Closer;
import io.quorate.api.HostPort;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.cluster.HandOvers;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Target;
import io.quorate.bench.load.Work;
import io.quorate.bench.report.Machine;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Workload;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import io.quorate.kv.protocol.traffic.TrafficProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Measures the load of a Kubernetes API server in consecutive rounds. Nothing is warmed up: in the first rounds, the
 * nodes and this client are both new.
 */
final class KubernetesBenchmark {

    private static final long WATCH_POLL_MILLIS = 5;

    private record Writes(Traffic traffic, List<Long> pids, Supplier<Work> counters) implements Target {
        @Override
        public @Nullable Outcome begin(Load.Call call) {
            return call.follow(Outcome.of(traffic.step(call.slot())));
        }

        @Override
        public long cpuNanos() {
            return pids.stream().mapToLong(ChildJvm::cpuNanosOf).sum();
        }

        @Override
        public Work work() {
            return counters.get();
        }
    }

    private final ServerOptions options;
    private final Workload workload;
    private final Duration timeout;
    private final Consumer<String> progress;
    private final Machine machine = Machine.now();

    KubernetesBenchmark(ServerOptions options, Duration timeout, Consumer<String> progress) {
        this.options = options;
        this.workload = options.workloads().get(0);
        this.timeout = timeout;
        this.progress = progress;
    }

    KubernetesReport onNewCluster() throws IOException, InterruptedException {
        Combination parts = options.combinations().get(0);
        try (Closer closer = Closer.create()) {
            ServerCluster servers = options.startCluster(parts, closer);
            // The first reading loads classes in every process, which no round is to include.
            servers.cluster().work();
            List<HostPort> nodes = servers.clientAddresses("etcd").stream()
                    .map(HostPort::parse)
                    .toList();
            return measure(parts.toString(), nodes, servers.cluster().pids(), servers.cluster()::work);
        }
    }

    KubernetesReport onRunningCluster(List<HostPort> nodes, List<Long> pids) throws InterruptedException {
        HandOvers handOvers = new HandOvers();
        return measure(
                nodes.stream().map(HostPort::toString).collect(Collectors.joining(",")),
                nodes,
                pids,
                () -> handOvers.read(pids));
    }

    private KubernetesReport measure(String cluster, List<HostPort> nodes, List<Long> pids, Supplier<Work> counters)
            throws InterruptedException {
        String prefix = "/quorate-bench-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + "/";
        Traffic traffic = open(new TrafficPlan(nodes, prefix, workload.size(), timeout));
        progress.accept("writes keys that begin with " + prefix + ", and deletes them in the end");
        try {
            List<KubernetesReport.Round> rounds = rounds(new Writes(traffic, pids, counters));
            return new KubernetesReport(
                    machine, cluster, nodes.size(), workload.size(), workload.outstanding(), rounds);
        } finally {
            try {
                traffic.close();
            } catch (CompletionException e) {
                progress.accept("keys may still be there, 'etcdctl del --prefix %s' removes them: %s"
                        .formatted(prefix, CommandRunner.message(e)));
            }
        }
    }

    private static Traffic open(TrafficPlan plan) {
        try {
            return TrafficProvider.all().named("kubernetes").open(plan);
        } catch (IOException e) {
            throw new KvClientException(
                    KvErrorCode.UNAVAILABLE, "etcd's API is not served at " + e.getMessage(), false);
        }
    }

    private List<KubernetesReport.Round> rounds(Writes writes) throws InterruptedException {
        List<KubernetesReport.Round> rounds = new ArrayList<>();
        long written = 0;
        for (int round = 1; round <= options.rounds(); round++) {
            Measurement measured = Measurement.takeCold(Load.closed(writes, workload.outstanding()), options.stretch());
            written += measured.outcomes().done();
            rounds.add(KubernetesReport.Round.of(round, measured, awaitWatch(writes.traffic(), written)));
            progress.accept(
                    "round %s of %s: %s/s".formatted(round, options.rounds(), Math.round(measured.opsPerSecond())));
        }
        return rounds;
    }

    /** Waits until the watch has caught up, and returns how many events are still missing. */
    private long awaitWatch(Traffic traffic, long written) throws InterruptedException {
        Deadline.after(timeout).await(WATCH_POLL_MILLIS, () -> traffic.events() >= written);
        return Math.max(0, written - traffic.events());
    }
}
