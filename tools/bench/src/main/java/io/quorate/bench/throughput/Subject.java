package io.quorate.bench.throughput;

import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.load.Target;
import java.util.Optional;
import java.util.function.Function;

/** A started cluster that a {@link ClusterBenchmark} measures. */
public interface Subject {

    /** A cluster whose leader may be any node, and whose states are not compared. */
    static Subject of(Cluster<?> cluster, Function<Workload, Target> targets) {
        return new Subject() {
            @Override
            public Cluster<?> cluster() {
                return cluster;
            }

            @Override
            public Target prepare(Workload workload) {
                return targets.apply(workload);
            }
        };
    }

    Cluster<?> cluster();

    /** Prepares the cluster as the target of a workload. */
    Target prepare(Workload workload);

    /**
     * Lets the node lead that does so for all clusters of the run, if there is one.
     *
     * @throws IllegalStateException if it does not take over
     */
    default void placeLeader() throws InterruptedException {}

    /** Compares the states of the replicas that run; empty if this kind of cluster does not. */
    default Optional<Agreement> compareStates() throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Lets the leader fail under a light load, and returns the longest time without a write, in milliseconds; infinite
     * if none succeeds any more. Called only with one of {@link ClusterOptions#failures}, and no load follows.
     */
    default double failOver(LeaderFailure failure) throws InterruptedException {
        throw new UnsupportedOperationException();
    }
}
