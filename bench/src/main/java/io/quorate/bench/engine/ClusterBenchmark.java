package io.quorate.bench.engine;

import io.quorate.api.ConsensusException;
import io.quorate.bench.report.DiskProbe;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Interleaving;
import io.quorate.bench.stats.Plateau;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures combinations of parts side by side, each as a separate cluster.
 *
 * <p>First each combination warms this virtual machine up, if clusters run in it. Then every round
 * starts each afresh, in one order and then in the opposite one, lets it run until its rate is
 * flat, and measures each workload once; so an effect of a single start, or of a single minute of
 * the machine, shows as a difference between starts.
 */
public final class ClusterBenchmark {

    private static final long READING_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The readings of one second. */
    private static final int READINGS = 4;

    /** A new virtual machine gets faster slowly, and for a long time. */
    private static final int READINGS_OF_NEW_PROCESSES = 12;

    private static final double START_SECONDS = 1;

    private final ClusterOptions options;
    private final Clusters clusters;
    private final Consumer<String> progress;
    private final List<EngineReport.WarmUp> warmUps = new ArrayList<>();
    private final List<EngineSample> samples = new ArrayList<>();
    private final List<EngineReport.Breakdown> breakdowns = new ArrayList<>();
    private int started;

    /** The kind of clusters that is measured. */
    public interface Clusters {

        /** Whether they run in this virtual machine, which then has to warm up first. */
        boolean areNear();

        /** Whether they write files whose syncs take time. */
        boolean areDurable();

        /**
         * Starts one.
         *
         * @param directory a folder that it may create, used by nothing else
         * @throws IllegalStateException if it does not serve in time; the message has the reason
         */
        Cluster start(Combination combination, Path directory)
                throws IOException, InterruptedException;
    }

    /**
     * Makes a benchmark.
     *
     * @param progress receives messages about the progress, a line at a time
     */
    public ClusterBenchmark(ClusterOptions options, Clusters clusters, Consumer<String> progress) {
        this.options = options;
        this.clusters = clusters;
        this.progress = progress;
    }

    /**
     * Runs it; to be called once. A combination that gets no leader or decides nothing is left out
     * from then on; the report says so.
     *
     * @throws IOException if storages have no folder to write to
     */
    public EngineReport run() throws IOException, InterruptedException {
        Machine machine = Machine.now();
        machine.warning().ifPresent(progress);
        progress.accept(outlook());
        Double sync = clusters.areDurable() ? DiskProbe.syncMicros(options.directory()) : null;
        Path directory = Files.createTempDirectory(options.directory(), "quorate-bench-");
        try {
            List<Combination> combinations = options.combinations();
            if (clusters.areNear()) {
                for (Combination each : combinations) {
                    tryMeasure(directory, each, 0, 1, List.of());
                }
            }
            for (int round = 1; round <= options.rounds(); round++) {
                for (int start = 1; start <= options.starts(); start++) {
                    for (Combination each : order(combinations, round, start)) {
                        tryMeasure(
                                directory,
                                each,
                                round,
                                start,
                                Interleaving.of(options.workloads(), round));
                    }
                }
            }
        } finally {
            Folders.remove(directory);
        }
        return EngineReport.of(machine, sync, options, warmUps, samples, breakdowns);
    }

    /** Every other time backwards, so that an effect that grows with time is the same for all. */
    private static List<Combination> order(List<Combination> combinations, int round, int start) {
        List<Combination> order = new ArrayList<>(Interleaving.of(combinations, round));
        if (start % 2 == 0) {
            Collections.reverse(order);
        }
        return order;
    }

    /** The amount of work, and the longest time that it may take. */
    private String outlook() {
        int combinations = options.combinations().size();
        int workloads = options.workloads().size();
        int measured = options.rounds() * options.starts();
        int starts = combinations * (measured + (clusters.areNear() ? 1 : 0));
        double warmUps = starts * (START_SECONDS + options.warmUpMax().toMillis() / 1e3);
        double stretches =
                (double) combinations
                        * workloads
                        * measured
                        * options.stretch().plus(Stretch.leadIn(options.stretch())).toMillis()
                        / 1e3;
        return String.format(
                Locale.ROOT,
                "combinations: %d, workloads: %d, rounds: %d; %.0f s of measurements, and at most"
                        + " %.0f s of warm-up",
                combinations,
                workloads,
                options.rounds(),
                stretches,
                warmUps);
    }

    private void tryMeasure(
            Path directory, Combination combination, int round, int start, List<Workload> workloads)
            throws IOException, InterruptedException {
        if (breakdowns.stream().anyMatch(each -> each.combination().equals(combination))) {
            return;
        }
        try {
            measure(directory, combination, round, start, workloads);
        } catch (IllegalStateException | ConsensusException e) {
            if (Thread.interrupted()) {
                // The signal that ends this process may have ended the replicas as well.
                throw new InterruptedException();
            }
            String why = String.valueOf(e.getMessage());
            progress.accept(combination + " is left out from here on: " + why);
            breakdowns.add(new EngineReport.Breakdown(combination, round, why));
        }
    }

    private void measure(
            Path directory, Combination combination, int round, int start, List<Workload> workloads)
            throws IOException, InterruptedException {
        started++;
        String what =
                (round == 0 ? "warming up " : "round " + round + " of " + options.rounds() + ": ")
                        + combination;
        Path own = directory.resolve("cluster-" + started);
        if (clusters.areNear()) {
            // Garbage of the previous cluster must not slow this one down.
            System.gc();
        }
        try (Cluster cluster = clusters.start(combination, own)) {
            progress.accept(what + cluster.whereabouts());
            warmUp(cluster, combination, round);
            for (Workload workload : workloads) {
                EngineSample sample =
                        Stretch.measure(
                                cluster,
                                new EngineCase(combination, workload),
                                options.stretch(),
                                round,
                                start);
                samples.add(sample);
                progress.accept("  " + sample.told());
            }
        }
    }

    private void warmUp(Cluster cluster, Combination combination, int round)
            throws InterruptedException {
        List<Workload> workloads = options.warmUps();
        Duration each = options.warmUpMax().dividedBy(workloads.size());
        for (Workload workload : workloads) {
            warmUp(cluster, combination, workload, each, round);
        }
    }

    private void warmUp(
            Cluster cluster, Combination combination, Workload workload, Duration max, int round)
            throws InterruptedException {
        cluster.prepare(workload);
        Load load = new ClosedLoad(cluster::await, workload);
        Plateau plateau = new Plateau(clusters.areNear() ? READINGS : READINGS_OF_NEW_PROCESSES);
        long begin = System.nanoTime();
        load.start();
        try {
            while (!plateau.isReached() && System.nanoTime() - begin < max.toNanos()) {
                long counted = load.outcomes().done();
                long read = System.nanoTime();
                TimeUnit.NANOSECONDS.sleep(READING_NANOS);
                plateau.add(
                        (double) (load.outcomes().done() - counted) / (System.nanoTime() - read));
            }
        } finally {
            load.end();
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin);
        if (!plateau.isReached()) {
            progress.accept(
                    new EngineCase(combination, workload)
                            + ": its rate was NOT flat after "
                            + millis
                            + " ms");
        }
        warmUps.add(new EngineReport.WarmUp(combination, round, millis, plateau.isReached()));
    }
}
