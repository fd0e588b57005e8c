package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.Arguments;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Outcomes;
import io.quorate.bench.load.Target;
import io.quorate.bench.server.RisingLoad.Limit;
import io.quorate.bench.server.RisingLoad.Ramp;
import io.quorate.bench.throughput.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class RisingLoadTest {
    private final List<Workload> measured = new ArrayList<>();

    /** A serial cluster that slows down under load. From a given load on, half of its writes fail. */
    private RisingLoad.Meter slowCluster(int failsFrom) {
        return (workload, length, rule) -> {
            measured.add(workload);
            int millis = 1 + workload.outstanding();
            Outcomes outcomes = new Outcomes();
            outcomes.startRecording();
            outcomes.add(Outcome.DONE, TimeUnit.MILLISECONDS.toNanos(millis));
            if (workload.outstanding() >= failsFrom) {
                outcomes.add(Outcome.refused("full"), 0);
            }
            return new Measurement(1e3 / millis, 0, Map.of(), outcomes);
        };
    }

    private static Ramp ramp(RisingLoad.Meter meter, String words) throws InterruptedException {
        ServerOptions options = Arguments.parse(new ServerOptions(), "--operations=put --sizes=16 " + words);
        options.check(List.of("localhost:1"));
        RisingLoad load = new RisingLoad(options, meter, line -> {});
        Ramp ramp = load.run().get(0);
        assertThat(load.samples()).isEqualTo(ramp.steps());
        assertThat(ramp.steps()).extracting(step -> step.measured().workload()).doesNotHaveDuplicates();
        return ramp;
    }

    @Test
    void loadBeginsLightAndRisesNoFurtherThanItHelps() throws InterruptedException {
        Ramp ramp = ramp(slowCluster(1_000), "--outstanding=64,1,8");
        assertThat(measured).extracting(Workload::outstanding).containsExactly(1, 1, 8, 8);
        assertThat(ramp.limit()).isEqualTo(Limit.NO_GAIN);
        assertThat(ramp.best()).contains(ramp.steps().get(0));
    }

    @Test
    void slowAnswersEndTheRise() throws InterruptedException {
        Ramp ramp = ramp(slowCluster(1_000), "--outstanding=64,1,8 --within=1");
        assertThat(measured).extracting(Workload::outstanding).containsExactly(1, 1, 1);
        assertThat(ramp.limit()).isEqualTo(Limit.SLOW);
        assertThat(ramp.best()).isEmpty();
    }

    @Test
    void failuresEndTheRise() throws InterruptedException {
        Ramp ramp = ramp(slowCluster(8), "--outstanding=64,1,8");
        assertThat(measured).extracting(Workload::outstanding).containsExactly(1, 1, 8);
        assertThat(ramp.limit()).isEqualTo(Limit.FAILURES);
        assertThat(ramp.last().why()).isEqualTo("full");
    }

    @Test
    void heavyLoadIsNeverTheFirst() throws InterruptedException {
        Ramp closed = ramp(slowCluster(8), "--outstanding=8");
        assertThat(measured).extracting(Workload::outstanding).containsExactly(1, 1, 8);
        assertThat(closed.best()).contains(closed.steps().get(0));
        measured.clear();
        ramp(slowCluster(1), "--rates=100000");
        assertThat(measured).extracting(Workload::outstanding).containsExactly(1, 1);
    }

    /** A step that lasted its whole length would outlast the test. */
    @Test
    @Timeout(120)
    void stepEndsWhenTheClusterFallsBehind() throws InterruptedException {
        Target full = Target.of(() -> CompletableFuture.completedFuture(Outcome.refused("full")));
        Ramp failing = ramp(RisingLoad.Meter.of(workload -> full), "--outstanding=1 --seconds=600");
        assertThat(failing.limit()).isEqualTo(Limit.FAILURES);
    }
}
