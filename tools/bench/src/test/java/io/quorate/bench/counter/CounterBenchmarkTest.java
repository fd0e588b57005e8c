package io.quorate.bench.counter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Target;
import io.quorate.cli.local.LocalClusterConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The short form of {@code quorate bench counter}. */
@Tag("slow")
class CounterBenchmarkTest {

    /** The first round kills any node, and the second the leader. */
    private static final int ROUNDS = Integer.getInteger("quorate.counter.rounds", 2);

    @TempDir
    Path directory = Path.of("");

    @Test
    void countIsExactThoughNodesAreKilled() throws Exception {
        try (Closer closer = Closer.create()) {
            ServerCluster servers = new ServerCluster(
                    new LocalClusterConfig("test", "raft", "grpc", "wal", "rocksdb", 3), List.of(), directory, closer);
            CounterBenchmark.Result result =
                    new CounterBenchmark(servers, 1, line -> {}).run(target -> Load.closed(paced(target), 2), ROUNDS);

            assertThat(result.rounds()).isEqualTo(ROUNDS);
            assertThat(result.leaders()).isPositive();
            assertThat(result.acknowledged()).isGreaterThanOrEqualTo(20L * ROUNDS);
            assertThat(result.unknown()).as("sessions know").isZero();
            assertThat(result.digestsEqual()).isTrue();
            assertThat(result.counted().values()).containsOnly(result.acknowledged());
            assertThat(result.isExact()).isTrue();
        }
    }

    /** Leaves the processors to a node that starts again. */
    private static Target paced(Target target) {
        Executor later = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);
        return call -> {
            later.execute(() -> Optional.ofNullable(target.begin(call)).ifPresent(call::complete));
            return null;
        };
    }

    @Test
    void wrongCountIsDetected() {
        assertThat(result(10, 0, true, 10, 10, 10).isExact()).isTrue();
        assertThat(result(10, 0, true, 10, 11, 10).isExact()).as("done twice").isFalse();
        assertThat(result(10, 0, true, 9, 9, 9).isExact()).as("lost").isFalse();
        assertThat(result(10, 0, false, 10, 10, 10).isExact())
                .as("states differ")
                .isFalse();
        assertThat(result(10, 2, true, 12, 12, 12).isExact()).isTrue();
        assertThat(result(10, 2, true, 13, 13, 13).isExact()).isFalse();
    }

    private static CounterBenchmark.Result result(
            long acknowledged, long unknown, boolean equal, long one, long two, long three) {
        return new CounterBenchmark.Result(1, 0, acknowledged, unknown, Map.of(1, one, 2, two, 3, three), equal);
    }
}
