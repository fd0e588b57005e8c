package io.quorate.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.bench.engine.RisingLoad.Climb;
import io.quorate.bench.engine.RisingLoad.End;
import io.quorate.bench.node.Ending;
import io.quorate.bench.node.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RisingLoadTest {

    @TempDir private Path folder;

    private final List<Workload> prepared = new ArrayList<>();

    /**
     * A cluster that does one thing after the other, and less the more wait. With a number at once
     * and more, every second one fails.
     */
    private final class Slow implements Cluster, Target {

        private final int failsFrom;
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final AtomicInteger begun = new AtomicInteger();
        private volatile int outstanding;

        Slow(int failsFrom) {
            this.failsFrom = failsFrom;
        }

        @Override
        public void prepare(Workload workload) {
            prepared.add(workload);
            outstanding = workload.outstanding();
        }

        @Override
        public Target await() {
            return this;
        }

        @Override
        public CompletableFuture<Ending> write(Bytes command) {
            boolean fails = outstanding >= failsFrom && begun.incrementAndGet() % 2 == 0;
            return CompletableFuture.supplyAsync(
                    () -> {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1 + outstanding));
                        return fails ? Ending.failed("full") : Ending.DONE;
                    },
                    thread);
        }

        @Override
        public CompletableFuture<Ending> read() {
            return CompletableFuture.completedFuture(Ending.DONE);
        }

        @Override
        public void flush() {}

        @Override
        public long logSyncs() {
            return 0;
        }

        @Override
        public long cpuNanos() {
            return 0;
        }

        @Override
        public String explain() {
            return "";
        }

        @Override
        public String whereabouts() {
            return "";
        }

        @Override
        public void close() {
            thread.shutdown();
        }
    }

    private Climb climb(int failsFrom, Duration latencyMax) throws InterruptedException {
        return climb(failsFrom, latencyMax, List.of(64, 1, 8), List.of(), Duration.ofMillis(200));
    }

    private Climb climb(
            int failsFrom,
            Duration latencyMax,
            List<Integer> outstanding,
            List<Integer> rates,
            Duration stretch)
            throws InterruptedException {
        ServerOptions options =
                new ServerOptions(
                        List.of("localhost:1"),
                        List.of("raft"),
                        List.of("grpc"),
                        List.of("memory"),
                        3,
                        List.of(ServerOperation.PUT),
                        List.of(16),
                        Keys.DEFAULT,
                        List.of(1),
                        outstanding,
                        rates,
                        latencyMax,
                        stretch,
                        Duration.ZERO,
                        1,
                        0.99,
                        folder);
        try (Slow cluster = new Slow(failsFrom)) {
            RisingLoad.Result result = new RisingLoad(options, cluster, line -> {}).run();
            Climb climb = result.climbs().get(0);
            assertThat(result.report().samples()).isEqualTo(climb.steps());
            assertThat(climb.steps())
                    .extracting(step -> step.measured().workload())
                    .doesNotHaveDuplicates();
            return climb;
        }
    }

    @Test
    void loadBeginsLightAndRisesNoFurtherThanItHelps() throws InterruptedException {
        Climb climb = climb(1_000, Duration.ofSeconds(10));

        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 8, 8);
        assertThat(climb.end()).isEqualTo(End.NO_GAIN);
        assertThat(climb.best()).contains(climb.steps().get(0));
    }

    @Test
    void slowAnswersEndTheRise() throws InterruptedException {
        Climb climb = climb(1_000, Duration.ofMillis(1));

        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 1);
        assertThat(climb.end()).isEqualTo(End.SLOW);
        assertThat(climb.best()).isEmpty();
    }

    @Test
    void failuresEndTheRise() throws InterruptedException {
        Climb climb = climb(8, Duration.ofSeconds(10));

        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 8);
        assertThat(climb.end()).isEqualTo(End.FAILURES);
        assertThat(climb.last().why()).isEqualTo("full");
    }

    @Test
    void heavyLoadIsNeverTheFirst() throws InterruptedException {
        Duration stretch = Duration.ofMillis(50);
        Climb closed = climb(8, Duration.ofSeconds(10), List.of(8), List.of(), stretch);
        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 8);
        assertThat(closed.best()).contains(closed.steps().get(0));

        prepared.clear();
        climb(1, Duration.ofSeconds(10), List.of(), List.of(100_000), stretch);
        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1);
    }

    @Test
    @Timeout(20)
    void stepEndsWhenTheClusterFallsBehind() throws InterruptedException {
        Duration stretch = Duration.ofSeconds(60);
        Climb failing = climb(1, Duration.ofSeconds(10), List.of(1), List.of(), stretch);
        assertThat(failing.end()).isEqualTo(End.FAILURES);
    }
}
