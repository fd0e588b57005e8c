package io.quorate.bench.throughput;

import com.google.common.io.Closer;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.WarmUp;
import io.quorate.bench.report.DiskProbe;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Interleaving;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compares {@link Combination}s of engine, transport and storage, each as a separate cluster.
 *
 * <p>If the clusters run in this JVM, each combination first runs once to warm the JVM up. Then every round makes two
 * passes over the combinations, the second in reverse order; a run of a single round makes only one pass. A pass starts
 * each cluster, warms it up, and measures each workload once; then its leader fails. So a lucky start or a slow minute
 * of the machine shows up as variance between starts, and not as a difference between combinations.
 */
public final class ClusterBenchmark {

    /** How many throughput readings of 250 ms the warm-up compares, if the JVM is already warm. */
    private static final int WARM_JVM_WINDOW = 4;

    /** How many throughput readings the warm-up compares in a new JVM, which speeds up slowly and for a long time. */
    private static final int NEW_JVM_WINDOW = 12;

    /** The warm-up of this JVM may take this many times as long as that of a cluster. */
    private static final int JVM_WARM_UPS = 4;

    /** A JVM is warm once its compilers use less than this share of one processor. */
    private static final double COMPILING_SHARE_MAX = 0.1;

    private static final double ESTIMATED_START_SECONDS = 1;

    /** Starts the clusters to be measured. */
    public interface Starter {
        /**
         * Starts a cluster, and registers its clean-up with the closer.
         *
         * @throws IllegalStateException if the cluster does not serve in time
         */
        Subject start(Combination combination, Closer closer) throws IOException, InterruptedException;
    }

    private final ClusterOptions options;
    private final Starter starter;
    private final Consumer<String> progress;
    private final ClusterReport.Observations seen = new ClusterReport.Observations();

    public ClusterBenchmark(ClusterOptions options, Starter starter, Consumer<String> progress) {
        this.options = options;
        this.starter = starter;
        this.progress = progress;
    }

    /**
     * Runs the benchmark; call it once. A combination that elects no leader or decides nothing is skipped from then on,
     * and is reported as a breakdown.
     */
    public ClusterReport run() throws IOException, InterruptedException {
        Machine machine = Machine.now(progress);
        Double sync = options.isDurable() ? DiskProbe.syncMicros(options.directory()) : null;
        return ClusterReport.of(machine, sync, options, observe(), List.of());
    }

    /** As {@link #run}, for a caller that makes the report. */
    public ClusterReport.Observations observe() throws IOException, InterruptedException {
        options.describeSettings().forEach(progress);
        progress.accept(estimate());
        if (options.isInProcess()) {
            for (Combination combination : options.combinations()) {
                measure(combination, 0, 1, List.of());
            }
        }
        for (int round = 1; round <= options.rounds(); round++) {
            List<Combination> order = new ArrayList<>(Interleaving.of(options.combinations(), round));
            for (int start = 1; start <= startsPerRound(); start++) {
                for (Combination combination : order) {
                    measure(combination, round, start, Interleaving.of(options.workloads(), round));
                }
                // Reverse the order for the second pass, so that a gradual change of the machine's
                // speed affects all combinations equally.
                Collections.reverse(order);
            }
        }
        return seen;
    }

    /** A run of a single round is only a quick check, so it starts each cluster once. */
    private int startsPerRound() {
        return options.rounds() == 1 ? 1 : 2;
    }

    /** The amount of work and the time that it will take, in words. */
    private String estimate() {
        int combinations = options.combinations().size();
        int workloads = options.workloads().size();
        int starts = combinations * options.rounds() * startsPerRound();
        int allStarts = starts + (options.isInProcess() ? combinations * JVM_WARM_UPS : 0);
        Duration measurement = options.stretch().plus(Measurement.leadIn(options.stretch()));
        return String.format(
                Locale.ROOT,
                "combinations: %d, loads: %d, rounds: %d; %.0f s of measurements, and at most" + " %.0f s of warm-up",
                combinations,
                workloads,
                options.rounds(),
                measurement.toMillis() / 1e3 * starts * workloads,
                allStarts * (ESTIMATED_START_SECONDS + options.warmUpMax().toMillis() / 1e3));
    }

    private void measure(Combination combination, int round, int start, List<Workload> workloads)
            throws IOException, InterruptedException {
        if (seen.breakdowns().stream().anyMatch(each -> each.combination().equals(combination))) {
            return;
        }
        if (options.isInProcess()) {
            // The garbage of the previous cluster must not slow this one down.
            System.gc();
        }
        try (Closer closer = Closer.create()) {
            Subject subject = starter.start(combination, closer);
            progress.accept(heading(combination, round, subject.cluster().pids()));
            subject.placeLeader();
            // The first reading loads classes in every process, which no sample is to include.
            subject.cluster().work();
            if (round == 0) {
                warmUpJvm(subject, combination);
            } else {
                warmUp(subject, combination, round);
            }
            for (Workload workload : workloads) {
                takeSample(subject, new Sample.Case(combination, workload), round, start);
            }
            List<LeaderFailure> failures = options.failures(combination);
            if (!failures.isEmpty()) {
                failOver(subject, combination, round, failures.get((start - 1) % failures.size()));
            }
        } catch (IllegalStateException | ConsensusException e) {
            if (Thread.interrupted()) {
                // Report an interrupt instead of a failure: the signal that interrupted this
                // process may have killed the nodes too.
                throw new InterruptedException();
            }
            String reason = String.valueOf(e.getMessage());
            progress.accept(combination + " is skipped from here on: " + reason);
            seen.breakdowns().add(new ClusterReport.Breakdown(combination, round, reason));
        }
    }

    private void takeSample(Subject subject, Sample.Case measured, int round, int start) throws InterruptedException {
        subject.placeLeader();
        NodeId leader = subject.cluster().awaitLeader().id();
        Measurement measurement = Measurement.take(
                measured.workload().start(subject::prepare), options.stretch(), Measurement.StopRule.NEVER);
        Sample sample = Sample.of(measured, round, start, measurement);
        seen.samples().add(sample);
        progress.accept("  " + sample.describe());
        boolean hasMoved = !subject.cluster().awaitLeader().id().equals(leader);
        check(subject, measured.combination(), round, measured.workload().toString(), hasMoved);
    }

    /** In round 0, it only warms up the code of a fail-over. */
    private void failOver(Subject subject, Combination combination, int round, LeaderFailure failure)
            throws InterruptedException {
        subject.placeLeader();
        double pause = subject.failOver(failure);
        if (round > 0) {
            seen.failOvers().add(new ClusterReport.FailOver(combination, round, failure, pause));
            progress.accept(String.format(Locale.ROOT, "  %s: pause of %.0f ms", failure.describe(), pause));
            check(subject, combination, round, failure.describe(), false);
        }
    }

    private void check(Subject subject, Combination combination, int round, String after, boolean hasMoved)
            throws InterruptedException {
        ClusterReport.Check check = new ClusterReport.Check(
                combination, round, after, hasMoved, subject.compareStates().orElse(null));
        seen.checks().add(check);
        if (check.has(Agreement.Verdict.DIFFERENT)) {
            throw new IllegalStateException("its replicas differ");
        }
    }

    private String heading(Combination combination, int round, List<Long> pids) {
        String phase = round == 0 ? "warming up " : "round " + round + " of " + options.rounds() + ": ";
        String processes = pids.stream().map(String::valueOf).collect(Collectors.joining(", "));
        return phase + combination + (pids.isEmpty() ? "" : " in processes " + processes);
    }

    /**
     * Repeats the warm-up while the JIT compilers are busy. They share the processors with the load, so its rate can be
     * flat for seconds at a third of what it will be.
     */
    private void warmUpJvm(Subject subject, Combination combination) throws InterruptedException {
        long deadline = System.nanoTime() + options.warmUpMax().toNanos() * (JVM_WARM_UPS - 1);
        double compilingShare;
        do {
            long begin = System.nanoTime();
            long before = compilingNanos();
            warmUp(subject, combination, 0);
            compilingShare = (double) (compilingNanos() - before) / (System.nanoTime() - begin);
        } while (compilingShare > COMPILING_SHARE_MAX && System.nanoTime() - deadline < 0);
    }

    private static long compilingNanos() {
        CompilationMXBean compilers = ManagementFactory.getCompilationMXBean();
        return compilers == null || !compilers.isCompilationTimeMonitoringSupported()
                ? 0
                : TimeUnit.MILLISECONDS.toNanos(compilers.getTotalCompilationTime());
    }

    private void warmUp(Subject subject, Combination combination, int round) throws InterruptedException {
        Duration timeout = options.warmUpMax().dividedBy(options.warmUps().size());
        int window = subject.cluster().pids().isEmpty() ? WARM_JVM_WINDOW : NEW_JVM_WINDOW;
        for (Workload workload : options.warmUps()) {
            WarmUp warmUp = WarmUp.run(workload.start(subject::prepare), window, timeout);
            if (!warmUp.flat()) {
                progress.accept(new Sample.Case(combination, workload)
                        + ": its rate was NOT flat after "
                        + warmUp.millis()
                        + " ms");
            }
            seen.warmUps().add(new ClusterReport.ClusterWarmUp(combination, round, warmUp.millis(), warmUp.flat()));
        }
    }
}
