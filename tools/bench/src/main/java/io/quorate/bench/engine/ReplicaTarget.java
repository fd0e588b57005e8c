package io.quorate.bench.engine;

import io.quorate.api.Bytes;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.throughput.Workload;
import io.quorate.bench.throughput.WorkloadTarget;
import io.quorate.bench.throughput.Write;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends every operation to one replica: the leader or a follower. After a failure, it chooses the replica again. */
final class ReplicaTarget extends WorkloadTarget {
    private final Cluster<EngineNode> cluster;
    private final Supplier<Bytes> commands;
    private final @Nullable Write write;
    private volatile EngineNode replica;

    ReplicaTarget(Cluster<EngineNode> cluster, Workload workload, Supplier<Bytes> commands) {
        super(cluster, workload);
        this.cluster = cluster;
        this.commands = commands;
        this.write = workload.write();
        this.replica = cluster.nodes().get(0);
    }

    /** The replica with the next number. */
    static EngineNode after(EngineNode leader, Cluster<EngineNode> cluster) {
        List<EngineNode> nodes = cluster.nodes();
        return nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
    }

    @Override
    public void awaitReady() throws InterruptedException {
        EngineNode leader = cluster.awaitLeader();
        replica = write == Write.FORWARD ? after(leader, cluster) : leader;
    }

    @Override
    protected CompletableFuture<Outcome> read() {
        return replica.read();
    }

    @Override
    protected CompletableFuture<Outcome> write() {
        Bytes command = commands.get();
        return write == Write.PROPOSE ? replica.propose(command) : replica.submit(command);
    }

    @Override
    public void flush() {
        replica.flush();
    }
}
