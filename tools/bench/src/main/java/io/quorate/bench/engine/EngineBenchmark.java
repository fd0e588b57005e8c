package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.throughput.ClusterBenchmark;
import io.quorate.bench.throughput.ClusterReport;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Workload;
import io.quorate.bench.throughput.WorkloadTarget;
import io.quorate.bench.throughput.Write;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts clusters of {@link Replica}s for the {@link ClusterBenchmark}, and writes to them. */
public final class EngineBenchmark {

    private static final Duration IN_PROCESS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CHILD_JVM_TIMEOUT = Duration.ofSeconds(60);

    private EngineBenchmark() {}

    /** Runs the benchmark with options that have been checked. */
    public static ClusterReport run(EngineOptions options, Consumer<String> progress)
            throws IOException, InterruptedException {
        return new ClusterBenchmark(
                        options, (parts, closer) -> start(options, parts, closer), progress)
                .run();
    }

    private static ClusterBenchmark.Subject start(
            EngineOptions options, Combination parts, Closer closer)
            throws IOException, InterruptedException {
        Cluster<Replica> cluster = startCluster(options, parts, Duration.ZERO, closer);
        return new ClusterBenchmark.Subject(
                cluster, workload -> new ReplicaTarget(cluster, workload));
    }

    static Cluster<Replica> startCluster(
            EngineOptions options, Combination parts, Duration applyCost, Closer closer)
            throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create(options.directory(), closer);
        ReplicaConfig config = ReplicaConfig.of(parts, folder, options.nodes, applyCost);
        List<Replica> replicas = new ArrayList<>();
        for (Member member : config.members()) {
            replicas.add(
                    options.isInProcess()
                            ? LocalReplica.start(config, member.id(), closer)
                            : new RemoteReplica(config, member.id(), closer));
        }
        Duration timeout = options.isInProcess() ? IN_PROCESS_TIMEOUT : CHILD_JVM_TIMEOUT;
        Cluster<Replica> cluster = new Cluster<>(parts.toString(), replicas, timeout);
        cluster.start();
        return cluster;
    }

    /**
     * Sends every operation to one replica: the leader or a follower. After a failure, it chooses
     * the replica again.
     */
    static final class ReplicaTarget extends WorkloadTarget {
        private final Cluster<Replica> cluster;
        private final Bytes command;
        private final @Nullable Write write;
        private volatile Replica replica;

        ReplicaTarget(Cluster<Replica> cluster, Workload workload) {
            super(cluster, workload);
            this.cluster = cluster;
            this.command = Bytes.wrap(new byte[workload.size()]);
            this.write = workload.write();
            this.replica = cluster.nodes().get(0);
        }

        @Override
        public void awaitReady() throws InterruptedException {
            Replica leader = cluster.awaitLeader();
            List<Replica> nodes = cluster.nodes();
            replica =
                    write == Write.FORWARD
                            ? nodes.get((nodes.indexOf(leader) + 1) % nodes.size())
                            : leader;
        }

        @Override
        protected CompletableFuture<Outcome> read() {
            return replica.read();
        }

        @Override
        protected CompletableFuture<Outcome> write() {
            return write == Write.PROPOSE ? replica.propose(command) : replica.submit(command);
        }

        @Override
        public void flush() {
            replica.flush();
        }
    }
}
