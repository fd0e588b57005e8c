package io.quorate.bench.throughput;

import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Measurement;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One measurement of one case. A latency runs from the beginning of an operation to its outcome; in an open loop, from
 * the time when the operation was due.
 *
 * @param start which start of the cluster within the round, from 1 up
 * @param opsPerSecond successful operations: writes that the leader applied, and reads that it confirmed
 * @param cpuMicrosPerOp the CPU time of all nodes and of the load generator; 0 if unknown
 * @param syncsPerOp {@link Cost#SYNCS}, but 0 if unknown
 * @param bytesPerOp {@link Cost#SENT_BYTES}, but 0 if unknown
 * @param costsPerOp every {@link Cost}; NaN if unknown
 * @param rejectedShare of the successful operations, those that the state machine has rejected
 * @param failures operations that were refused or have an unknown outcome
 * @param why the reasons of the failures, in words
 * @param latencies the distribution of the latencies, for plots
 */
public record Sample(
        Case measured,
        int round,
        int start,
        double opsPerSecond,
        double p50Micros,
        double p99Micros,
        double p999Micros,
        double maxMicros,
        double cpuMicrosPerOp,
        double syncsPerOp,
        double bytesPerOp,
        Map<Cost, Double> costsPerOp,
        double rejectedShare,
        long failures,
        String why,
        List<LatencyPoint> latencies) {

    private static final double[] PLOTTED_PERCENTILES = {
        0, 10, 25, 50, 75, 90, 95, 97.5, 99, 99.5, 99.75, 99.9, 99.95, 99.99, 100
    };

    /** What is measured: one combination of engine, transport and storage, under one workload. */
    public record Case(Combination combination, Workload workload) {
        @Override
        public String toString() {
            return combination + ", " + workload;
        }
    }

    /** The latency at one percentile. */
    public record LatencyPoint(double percentile, double micros) {}

    public static Sample of(Case measured, int round, int start, Measurement measurement) {
        return new Sample(
                measured,
                round,
                start,
                measurement.opsPerSecond(),
                measurement.micros(50),
                measurement.micros(99),
                measurement.micros(99.9),
                measurement.micros(100),
                measurement.cpuMicrosPerOp(),
                measurement.costOrZero(Cost.SYNCS),
                measurement.costOrZero(Cost.SENT_BYTES),
                measurement.costsPerOp(),
                measurement.outcomes().rejectedShare(),
                measurement.outcomes().failures(),
                measurement.outcomes().failureReasons(),
                Arrays.stream(PLOTTED_PERCENTILES)
                        .mapToObj(at -> new LatencyPoint(at, measurement.micros(at)))
                        .toList());
    }

    /** The sample as one line of progress output. */
    public String describe() {
        return String.format(
                Locale.ROOT,
                "%s: %,.0f/s, p50 %.0f µs, p99 %.0f µs%s",
                measured.workload(),
                opsPerSecond,
                p50Micros,
                p99Micros,
                failures == 0 ? "" : "; " + failures + " FAILED: " + why);
    }
}
