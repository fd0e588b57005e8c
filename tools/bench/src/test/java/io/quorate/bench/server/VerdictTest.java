package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.server.RisingLoad.Limit;
import io.quorate.bench.server.RisingLoad.Ramp;
import io.quorate.bench.throughput.ClusterReport.Conclusion;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Sample;
import io.quorate.bench.throughput.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class VerdictTest {

    private static final Combination CLUSTER = new Combination("raft", "grpc", "rocksdb", 1);

    private static Sample sample(Workload workload, double perSecond, double micros, double syncsPerOp, long failures) {
        return new Sample(
                new Sample.Case(CLUSTER, workload),
                1,
                1,
                perSecond,
                micros,
                2 * micros,
                3 * micros,
                4 * micros,
                0,
                syncsPerOp,
                0,
                Map.of(),
                0,
                failures,
                "the disk is full",
                List.of());
    }

    /** Writes, one at a time and many, which no longer become more; and single reads. */
    private static String verdict(double writeMicros, double readMicros, double networkMicros, double busy) {
        Sample single = sample(Workload.closed(128, 1), 500, writeMicros, 3, 0);
        Sample many = sample(Workload.closed(128, 64), 6_000, 9_000, 0.1, 0);
        Workload reads = Workload.closed(128, 1).withReads(100);
        Sample read = sample(reads, 1_000, readMicros, 0, 0);
        List<Ramp> ramps = List.of(
                new Ramp(List.of(single, many), Optional.of(many), Limit.NO_GAIN, busy),
                new Ramp(List.of(read), Optional.of(read), Limit.NONE, 0.1));
        return text(new Verdict(ramps, 3, networkMicros, Duration.ofMillis(100)).conclusions());
    }

    private static String text(List<Conclusion> conclusions) {
        return conclusions.stream().map(Conclusion::text).collect(Collectors.joining("\n"));
    }

    @Test
    void limitIsNamedWithWhatHelps() {
        assertThat(verdict(5_000, 500, 100, 0.2))
                .contains("Fine for 6,000 writes of 128 bytes a second: half of them take up to 9.00"
                        + " ms, 99 of 100 up to 18.0 ms.")
                .contains("Fine for an application that writes all the time.")
                .contains("A single write takes 5.00 ms: about 4.50 ms for the disks, 0.10 ms for"
                        + " networks, the rest for processors.")
                .contains("The disks limit writes.");
        assertThat(verdict(600, 500, 100, 0.9)).contains("This machine limits writes");
        assertThat(verdict(20_600, 20_500, 20_000, 0.2)).contains("The network limits writes");
        assertThat(verdict(600, 500, 100, 0.2)).contains("The processors of the nodes limit writes");
    }

    @Test
    void failuresAreNoGoodNews() {
        Sample failed = sample(Workload.closed(128, 1), 10, 500, 0, 7);
        Ramp ramp = new Ramp(List.of(failed), Optional.empty(), Limit.FAILURES, 0.1);

        assertThat(new Verdict(List.of(ramp), 3, 0, Duration.ofMillis(100)).conclusions())
                .containsExactly(new Conclusion(
                        false, "NOT fine for writes of 128 bytes, 1 at a time: 7 failed: the disk" + " is full"));
    }
}
