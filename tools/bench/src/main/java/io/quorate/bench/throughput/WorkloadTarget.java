package io.quorate.bench.throughput;

import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Target;
import io.quorate.bench.load.Work;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A cluster as the target of a {@link Workload}. Spreads the reads evenly among the writes. */
public abstract class WorkloadTarget implements Target {

    private final Cluster<?> cluster;
    private final int readPercent;
    private final AtomicLong begun = new AtomicLong();

    protected WorkloadTarget(Cluster<?> cluster, Workload workload) {
        this.cluster = cluster;
        this.readPercent = workload.readPercent();
    }

    /** Begins a linearizable read. */
    protected abstract CompletableFuture<Outcome> read();

    protected abstract CompletableFuture<Outcome> write();

    @Override
    public final @Nullable Outcome begin(Load.Call call) {
        return call.follow(next());
    }

    final CompletableFuture<Outcome> next() {
        if (readPercent == 0) {
            return write();
        }
        long number = begun.getAndIncrement();
        return (number + 1) * readPercent / 100 > number * readPercent / 100 ? read() : write();
    }

    @Override
    public final long cpuNanos() {
        return cluster.cpuNanos();
    }

    @Override
    public final Work work() {
        return cluster.work();
    }

    @Override
    public final String describe() {
        return cluster.describe();
    }
}
