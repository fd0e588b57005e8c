package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.LeaderPlacement;
import io.quorate.bench.cluster.TemporaryFolder;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Noise;
import io.quorate.bench.throughput.Agreement;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.LeaderFailure;
import io.quorate.bench.throughput.Subject;
import io.quorate.bench.throughput.Workload;
import io.quorate.cli.command.CommandRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A started cluster of {@link EngineNode}s, and its commands. */
final class ReplicaCluster implements Subject {

    private static final Duration IN_PROCESS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CHILD_JVM_TIMEOUT = Duration.ofSeconds(60);

    private final Cluster<EngineNode> cluster;
    private final EngineOptions options;
    private final Combination parts;

    /** For a size, the source of commands. Those of the user have their own sizes. */
    private final IntFunction<Supplier<Bytes>> commands;

    private @Nullable EngineNode failed;
    private boolean isServing = true;

    private ReplicaCluster(
            Cluster<EngineNode> cluster,
            EngineOptions options,
            Combination parts,
            IntFunction<Supplier<Bytes>> commands) {
        this.cluster = cluster;
        this.options = options;
        this.parts = parts;
        this.commands = commands;
    }

    /**
     * Starts a cluster, which the closer stops and deletes.
     *
     * @param applyCost how long a command takes, unless the state machine is the user's
     */
    static ReplicaCluster start(EngineOptions options, Combination parts, Duration applyCost, Closer closer)
            throws IOException, InterruptedException {
        Path folder = TemporaryFolder.create(options.directory(), closer);
        UserWorkload workload = options.userWorkload();
        List<EngineNode> replicas = new ArrayList<>();
        for (ReplicaConfig config : ReplicaConfig.ofCluster(
                parts,
                new ReplicaConfig.Application(workload, applyCost.toNanos()),
                options.nodesOf(parts),
                options.network(),
                folder,
                closer)) {
            replicas.add(options.isInProcess() ? new LocalReplica(config, closer) : new RemoteReplica(config, closer));
        }
        Duration timeout = options.isInProcess() ? IN_PROCESS_TIMEOUT : CHILD_JVM_TIMEOUT;
        Cluster<EngineNode> cluster = new Cluster<>(parts.toString(), replicas, timeout);
        cluster.start();
        if (workload == null) {
            return new ReplicaCluster(cluster, options, parts, size -> () -> Noise.ofSize(size));
        }
        Supplier<Bytes> own = workload.commands(folder.resolve("encoder"), closer);
        return new ReplicaCluster(cluster, options, parts, size -> own);
    }

    @Override
    public Cluster<EngineNode> cluster() {
        return cluster;
    }

    @Override
    public ReplicaTarget prepare(Workload workload) {
        return new ReplicaTarget(cluster, workload, commands.apply(workload.size()));
    }

    @Override
    public void placeLeader() throws InterruptedException {
        if (options.isLedByFirst(parts)) {
            LeaderPlacement.place(
                    () -> cluster.awaitLeader().id(),
                    NodeId.of(1),
                    leader -> node(leader).handOverToFirst().join());
        }
    }

    private EngineNode node(NodeId id) {
        return cluster.nodes().stream()
                .filter(each -> each.id().equals(id))
                .findAny()
                .orElseThrow();
    }

    @Override
    public Optional<Agreement> compareStates() throws InterruptedException {
        EngineNode asked = failed == null ? cluster.awaitLeader() : ReplicaTarget.after(failed, cluster);
        Agreement agreement = compareStatesAt(asked);
        if (agreement.verdict() == Agreement.Verdict.NOT_COMPARED && isServing) {
            // An engine without the host of protocol cores shows its state only between commands.
            try (Load load = lightLoadAt(asked).start()) {
                agreement = compareStatesAt(asked);
                load.check();
            }
        }
        return Optional.of(agreement);
    }

    private Agreement compareStatesAt(EngineNode asked) throws InterruptedException {
        try {
            return asked.compareStates(failed == null ? 0 : failed.id().value()).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(CommandRunner.message(e), e);
        }
    }

    private LightLoad lightLoadAt(EngineNode replica) {
        return new LightLoad(replica, commands.apply(options.workloads().get(0).size()));
    }

    @Override
    public double failOver(LeaderFailure failure) throws InterruptedException {
        EngineNode leader = cluster.awaitLeader();
        failed = leader;
        double pause = lightLoadAt(ReplicaTarget.after(leader, cluster)).pauseMillis(() -> leader.fail(failure));
        // Nobody is to wait for its answer any more.
        leader.fail(LeaderFailure.PROCESS);
        isServing = Double.isFinite(pause);
        return pause;
    }
}
