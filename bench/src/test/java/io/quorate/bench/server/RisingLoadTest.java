package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.Arguments;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Target;
import io.quorate.bench.server.RisingLoad.Limit;
import io.quorate.bench.server.RisingLoad.Ramp;
import io.quorate.bench.throughput.Workload;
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

class RisingLoadTest {

    private final List<Workload> prepared = new ArrayList<>();

    /**
     * A serial cluster that slows down under load. From a given load on, half of its writes fail.
     */
    private final class Slow implements AutoCloseable {

        private final int failsFrom;
        private final ExecutorService thread = Executors.newSingleThreadExecutor();
        private final AtomicInteger begun = new AtomicInteger();
        private volatile int outstanding;

        Slow(int failsFrom) {
            this.failsFrom = failsFrom;
        }

        Target prepare(Workload workload) {
            prepared.add(workload);
            outstanding = workload.outstanding();
            return Target.of(this::write);
        }

        private CompletableFuture<Outcome> write() {
            boolean fails = outstanding >= failsFrom && begun.incrementAndGet() % 2 == 0;
            return CompletableFuture.supplyAsync(
                    () -> {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1 + outstanding));
                        return fails ? Outcome.refused("full") : Outcome.DONE;
                    },
                    thread);
        }

        @Override
        public void close() {
            thread.shutdown();
        }
    }

    private Ramp ramp(int failsFrom, Duration latencyMax) throws InterruptedException {
        return ramp(failsFrom, latencyMax, List.of(64, 1, 8), List.of(), Duration.ofMillis(200));
    }

    private Ramp ramp(
            int failsFrom,
            Duration latencyMax,
            List<Integer> outstanding,
            List<Integer> rates,
            Duration stretch)
            throws InterruptedException {
        ServerOptions options = new ServerOptions();
        StringBuilder words = new StringBuilder("--operations=put --sizes=16");
        words.append(
                " --within=" + latencyMax.toMillis() + " --seconds=" + stretch.toMillis() / 1e3);
        outstanding.forEach(count -> words.append(" --outstanding=" + count));
        rates.forEach(rate -> words.append(" --rates=" + rate));
        Arguments.parse(options, words.toString()).check(List.of("localhost:1"));
        try (Slow cluster = new Slow(failsFrom)) {
            RisingLoad load = new RisingLoad(options, cluster::prepare, line -> {});
            Ramp ramp = load.run().get(0);
            assertThat(load.samples()).isEqualTo(ramp.steps());
            assertThat(ramp.steps())
                    .extracting(step -> step.measured().workload())
                    .doesNotHaveDuplicates();
            return ramp;
        }
    }

    @Test
    void loadBeginsLightAndRisesNoFurtherThanItHelps() throws InterruptedException {
        Ramp ramp = ramp(1_000, Duration.ofSeconds(10));

        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 8, 8);
        assertThat(ramp.limit()).isEqualTo(Limit.NO_GAIN);
        assertThat(ramp.best()).contains(ramp.steps().get(0));
    }

    @Test
    void slowAnswersEndTheRise() throws InterruptedException {
        Ramp ramp = ramp(1_000, Duration.ofMillis(1));

        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 1);
        assertThat(ramp.limit()).isEqualTo(Limit.SLOW);
        assertThat(ramp.best()).isEmpty();
    }

    @Test
    void failuresEndTheRise() throws InterruptedException {
        Ramp ramp = ramp(8, Duration.ofSeconds(10));

        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 8);
        assertThat(ramp.limit()).isEqualTo(Limit.FAILURES);
        assertThat(ramp.last().why()).isEqualTo("full");
    }

    @Test
    void heavyLoadIsNeverTheFirst() throws InterruptedException {
        Duration stretch = Duration.ofMillis(50);
        Ramp closed = ramp(8, Duration.ofSeconds(10), List.of(8), List.of(), stretch);
        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1, 8);
        assertThat(closed.best()).contains(closed.steps().get(0));

        prepared.clear();
        ramp(1, Duration.ofSeconds(10), List.of(), List.of(100_000), stretch);
        assertThat(prepared).extracting(Workload::outstanding).containsExactly(1, 1);
    }

    @Test
    void stepEndsWhenTheClusterFallsBehind() throws InterruptedException {
        Duration stretch = Duration.ofSeconds(60);
        Ramp failing = ramp(1, Duration.ofSeconds(10), List.of(1), List.of(), stretch);
        assertThat(failing.limit()).isEqualTo(Limit.FAILURES);
    }
}
