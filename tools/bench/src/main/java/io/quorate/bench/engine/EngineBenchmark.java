package io.quorate.bench.engine;

import io.quorate.bench.throughput.ClusterBenchmark;
import io.quorate.bench.throughput.ClusterReport;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** Measures {@link ReplicaCluster}s with the {@link ClusterBenchmark}. */
public final class EngineBenchmark {

    private EngineBenchmark() {}

    /** Runs the benchmark with options that have been checked. */
    public static ClusterReport run(EngineOptions options, Consumer<String> progress)
            throws IOException, InterruptedException {
        return new ClusterBenchmark(
                        options,
                        (parts, closer) -> ReplicaCluster.start(options, parts, Duration.ZERO, closer),
                        progress)
                .run();
    }
}
