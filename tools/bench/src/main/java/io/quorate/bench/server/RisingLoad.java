package io.quorate.bench.server;

import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.Target;
import io.quorate.bench.throughput.ClusterReport;
import io.quorate.bench.throughput.Combination;
import io.quorate.bench.throughput.Sample;
import io.quorate.bench.throughput.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Measures a running cluster without overloading it: begins with the lightest load, and raises it only as long as the
 * cluster keeps up.
 */
final class RisingLoad {

    /**
     * Each step of a closed-loop ramp must raise the throughput by at least this factor. Otherwise the additional
     * operations in flight only lengthen the queues.
     */
    private static final double GAIN_MIN = 1.1;

    /** An open-loop step must achieve this fraction of its target rate. */
    private static final double RATE_SHARE_MIN = 0.95;

    /** The longest warm-up of each operation. */
    private static final Duration WARM_UP_MAX = Duration.ofSeconds(2);

    /** Why the load was not raised any further. */
    enum Limit {
        /** The cluster kept up with the heaviest load. */
        NONE,
        /** Operations failed. */
        FAILURES,
        /** The p99 latency exceeded {@code --within}. */
        SLOW,
        /** The throughput did not grow with the load. */
        NO_GAIN
    }

    /**
     * The results of one ramp: a series of workloads of rising intensity.
     *
     * @param steps one sample for each workload that was tried, the lightest first
     * @param best the heaviest step that the cluster kept up with; empty if there is none
     * @param clientCpuShare the share of this machine's processors that the last step's load used
     */
    record Ramp(List<Sample> steps, Optional<Sample> best, Limit limit, double clientCpuShare) {

        Sample last() {
            return steps.get(steps.size() - 1);
        }

        /** The heaviest workload that was tried. */
        Workload workload() {
            return last().measured().workload();
        }
    }

    /** Runs and measures a workload; see {@link Measurement#take}. */
    interface Meter {
        Measurement take(Workload workload, Duration length, Measurement.StopRule rule) throws InterruptedException;

        static Meter of(Function<Workload, Target> targets) {
            return (workload, length, rule) -> Measurement.take(workload.start(targets), length, rule);
        }
    }

    private record Step(Sample sample, Limit limit, double clientCpuShare) {}

    private final ServerOptions options;
    private final Combination combination;
    private final Meter meter;
    private final Consumer<String> progress;
    private final List<Sample> samples = new ArrayList<>();
    private final List<ClusterReport.Breakdown> breakdowns = new ArrayList<>();

    RisingLoad(ServerOptions options, Meter meter, Consumer<String> progress) {
        this.options = options;
        this.combination = options.combinations().get(0);
        this.meter = meter;
        this.progress = progress;
    }

    /**
     * Runs all ramps; call it once. If a measurement fails, records that in {@link #breakdowns()}, and returns the
     * ramps that were completed before.
     */
    List<Ramp> run() throws InterruptedException {
        List<Ramp> ramps = new ArrayList<>();
        try {
            // Warm up first: this JVM is slow at its start, and so is a cluster that has been idle.
            Duration warmUp = Collections.min(List.of(options.stretch(), WARM_UP_MAX));
            for (Workload light : options.eachOperation(1)) {
                meter.take(light, warmUp, (outcomes, nanos) -> outcomes.failures() > 0);
            }
            for (List<Workload> workloads : options.ramps()) {
                ramps.add(ramp(workloads));
            }
        } catch (IllegalStateException e) {
            breakdowns.add(new ClusterReport.Breakdown(combination, 1, String.valueOf(e.getMessage())));
        }
        return ramps;
    }

    List<Sample> samples() {
        return samples;
    }

    List<ClusterReport.Breakdown> breakdowns() {
        return breakdowns;
    }

    private Ramp ramp(List<Workload> workloads) throws InterruptedException {
        List<Sample> steps = new ArrayList<>();
        Optional<Sample> best = Optional.empty();
        Step step;
        do {
            Workload workload = workloads.get(steps.size());
            step = measure(workload, best);
            if (step.limit() == Limit.SLOW || step.limit() == Limit.NO_GAIN) {
                // Measure again, since a single bad measurement may be noise.
                step = measure(workload, best);
            }
            samples.add(step.sample());
            steps.add(step.sample());
            best = step.limit() == Limit.NONE ? Optional.of(step.sample()) : best;
        } while (step.limit() == Limit.NONE && steps.size() < workloads.size());
        return new Ramp(steps, best, step.limit(), step.clientCpuShare());
    }

    private Step measure(Workload workload, Optional<Sample> lighter) throws InterruptedException {
        FallingBehind rule = new FallingBehind(workload, options.latencyMax, options.stretch());
        long begin = System.nanoTime();
        long cpuBefore = ChildJvm.parentCpuNanos();
        Measurement measurement = meter.take(workload, options.stretch(), rule);
        double processors = (double) (ChildJvm.parentCpuNanos() - cpuBefore) / (System.nanoTime() - begin);
        Sample sample = Sample.of(new Sample.Case(combination, workload), 1, 1, measurement);
        progress.accept(sample.describe());
        return new Step(
                sample,
                limit(sample, lighter),
                processors / Runtime.getRuntime().availableProcessors());
    }

    private Limit limit(Sample sample, Optional<Sample> lighter) {
        if (sample.failures() > 0) {
            return Limit.FAILURES;
        }
        if (sample.p99Micros() * 1e3 > options.latencyMax.toNanos()) {
            return Limit.SLOW;
        }
        Workload workload = sample.measured().workload();
        double required = workload.isClosed()
                ? lighter.map(each -> each.opsPerSecond() * GAIN_MIN).orElse(0.0)
                : workload.perSecond() * RATE_SHARE_MIN;
        return sample.opsPerSecond() < required ? Limit.NO_GAIN : Limit.NONE;
    }
}
