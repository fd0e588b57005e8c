package io.quorate.bench.throughput;

import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import io.quorate.bench.setup.Section;
import io.quorate.bench.setup.SettingOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that {@code bench} and {@code bench server} share. The fields that are not transient, here and in the
 * subclasses, are the {@code options} of the JSON report.
 */
public abstract class ClusterOptions {

    private static final int COMBINATIONS_MAX = 64;

    @Option(
            names = "--sizes",
            split = ",",
            paramLabel = "BYTES",
            description = "The size of a command or value (default: ${DEFAULT-VALUE}).")
    protected List<Integer> sizes = List.of(128);

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "N",
            description =
                    "Open loops: operations a second, with latencies from when each was due" + " (default: none).")
    protected List<Integer> rates = List.of();

    @Option(
            names = "--seconds",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long each case runs in each round (default: 2).")
    protected Duration stretch = Duration.ofSeconds(2);

    @Option(
            names = "--confidence",
            paramLabel = "C",
            description = "The confidence level of the intervals (default: ${DEFAULT-VALUE}).")
    private double confidence = 0.99;

    @Mixin
    protected SettingOptions settings = new SettingOptions();

    /** The parts of the clusters that are compared, with their default settings. */
    protected abstract List<Combination> parts();

    /** The settings that can be given to a cluster of these parts. */
    protected abstract List<Section> sections(Combination parts);

    /** The lines that select a combination; empty if it is not fit for production. */
    protected abstract List<String> config(Combination combination);

    /** What the run leaves out of the user's case, in sentences. */
    protected abstract List<String> caveats();

    protected abstract int nodes();

    /** The size of a combination's cluster. */
    public final int nodesOf(Combination combination) {
        return Objects.requireNonNullElse(combination.nodes(), nodes());
    }

    /** The ways in which the leader of a cluster fails; its starts take them in turn. */
    public List<LeaderFailure> failures(Combination combination) {
        return List.of();
    }

    /** Whether replicas that could not be compared fail the run. */
    protected boolean needsAgreement() {
        return false;
    }

    /** The least time that the user has asked a sync to take; zero for none. */
    protected Duration syncMin() {
        return Duration.ZERO;
    }

    /** The clusters that are compared. */
    public final List<Combination> combinations() {
        return parts().stream()
                .flatMap(parts -> settings.isGiven()
                        ? settings.variants(sections(parts), nodesOf(parts)).stream()
                                .map(parts::with)
                        : Stream.of(parts))
                .toList();
    }

    /** Checks {@code --set} and {@code --vary}, once the parts and the loads are known to be valid. */
    protected final void checkSettings() {
        if (settings.isGiven()) {
            settings.check(
                    parts().stream().flatMap(parts -> sections(parts).stream()).toList(),
                    workloads().stream().anyMatch(load -> load.readPercent() > 0));
            Checks.require(
                    combinations().size() <= COMBINATIONS_MAX,
                    "--vary makes more than " + COMBINATIONS_MAX + " combinations");
        }
    }

    /** The workloads that are measured on each cluster. */
    public abstract List<Workload> workloads();

    /** The workloads that warm up each cluster, one after the other. */
    public abstract List<Workload> warmUps();

    /** The timeout of a cluster's whole warm-up. */
    public abstract Duration warmUpMax();

    public abstract int rounds();

    /** The folder in which each cluster gets a temporary folder. */
    public abstract Path directory();

    /** Whether the nodes run in this JVM, which then needs a warm-up of its own. */
    public abstract boolean isInProcess();

    /** Whether the nodes sync files, so that the speed of the disk matters. */
    public abstract boolean isDurable();

    /** What {@code --set} has given to each combination, in sentences; empty without it. */
    final List<String> describeSettings() {
        List<Combination> all = settings.hasFixed() ? combinations() : List.of();
        return all.stream()
                .map(each -> each.variant().describe(each.nameAmong(all)))
                .toList();
    }

    /** The length of one measurement. */
    public final Duration stretch() {
        return stretch;
    }

    final double confidence() {
        return confidence;
    }

    /**
     * Checks the shared options, and the values of {@code --outstanding} and {@code --nodes}, which each subclass
     * declares itself.
     */
    protected final void checkLoads(List<Integer> outstanding) {
        Checks.inRange("--nodes", nodes(), 1, Checks.NODES_MAX);
        Checks.loads(sizes, outstanding, rates);
        Checks.rounds(stretch, rounds(), confidence);
    }
}
