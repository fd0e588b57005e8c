package io.quorate.bench.throughput;

import io.quorate.bench.report.Figures;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Median;
import io.quorate.bench.throughput.ClusterReport.Check;
import io.quorate.bench.throughput.ClusterReport.ClusterWarmUp;
import io.quorate.bench.throughput.ClusterReport.Observations;
import io.quorate.cli.command.Amount;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What limits the trust in the figures of a run, and what the run has left out, in sentences. */
final class Caveats {

    /** A load whose latency is less than this multiple of the lightest one's fills no queue. */
    private static final double QUEUED_FACTOR = 1.5;

    private final ClusterOptions options;
    private final Observations seen;
    private final SampleAnalysis analysis;
    private final List<String> caveats = new ArrayList<>();

    Caveats(ClusterOptions options, Observations seen, SampleAnalysis analysis) {
        this.options = options;
        this.seen = seen;
        this.analysis = analysis;
    }

    /** Call it once. */
    List<String> all(Machine machine, @Nullable Double diskSyncMicros) {
        if (machine.busy() != null) {
            caveats.add("Repeat this on a quiet machine: " + machine.busy() + ".");
        }
        addWarmUps();
        addChecks();
        addRejections();
        addCapacity();
        if (seen.failOvers().stream().anyMatch(each -> !each.hasEnded())) {
            caveats.add("A fail-over with no end had no successful write before the wait ran out.");
        }
        long askedMicros = options.syncMin().toNanos() / 1_000;
        if (diskSyncMicros != null && askedMicros > 0 && diskSyncMicros > askedMicros) {
            caveats.add(
                    "This machine's disk takes %s for a sync, which is more than --sync; a RAM disk as --dir is faster."
                            .formatted(Amount.ofMicros(Math.round(diskSyncMicros))));
        }
        caveats.addAll(options.describeSettings());
        caveats.addAll(options.caveats());
        caveats.add(Figures.method(options.rounds(), options.confidence())
                + ". A difference counts if its whole interval is more than 2 % from 1. To"
                + " see none does not prove equality; more --rounds find smaller ones.");
        return caveats;
    }

    /** The warm-up of this JVM, in round 0, precedes no sample. */
    private void addWarmUps() {
        List<ClusterWarmUp> all =
                seen.warmUps().stream().filter(each -> each.round() > 0).toList();
        long rising = all.stream().filter(each -> !each.flat()).count();
        if (rising > 0) {
            caveats.add(
                    "%d of %d warm-ups were NOT flat, so their clusters may not have been at full speed; raise --warm-up."
                            .formatted(rising, all.size()));
        } else if (!all.isEmpty()) {
            caveats.add("Every warm-up was flat.");
        }
    }

    private void addChecks() {
        List<Check> checks = seen.checks();
        long moved = checks.stream().filter(Check::hasLeaderMoved).count();
        if (moved > 0) {
            caveats.add("The leader changed during %d of %d measurements."
                    .formatted(moved, seen.samples().size()));
        }
        long equal = checks.stream()
                .filter(each -> each.has(Agreement.Verdict.EQUAL))
                .count();
        if (checks.stream().allMatch(each -> each.agreement() == null)) {
            caveats.add("The replicas' states were not compared.");
        } else {
            caveats.add("The replicas agreed after %d of %d cases.".formatted(equal, checks.size()));
        }
        checks.stream()
                .filter(each -> each.has(Agreement.Verdict.NOT_COMPARED))
                .findFirst()
                .ifPresent(check -> caveats.add("Those of %s could not be compared: %s."
                        .formatted(
                                check.combination(),
                                Objects.requireNonNull(check.agreement()).detail())));
    }

    private void addRejections() {
        double share = seen.samples().isEmpty() ? 0 : Median.of(seen.samples(), Sample::rejectedShare);
        if (share >= 0.005) {
            caveats.add("The state machine rejected %d %% of the operations; they count as done."
                    .formatted(Math.round(100 * share)));
        }
    }

    private void addCapacity() {
        List<Workload> all = options.workloads();
        List<Workload> heaviest = all.stream()
                .filter(load -> load.isClosed() && load.equals(load.heaviestAmong(all)))
                .toList();
        for (Workload load : heaviest) {
            Workload lightest = load.lightestAmong(all);
            if (options.combinations().stream()
                    .anyMatch(each -> p50(each, load) < QUEUED_FACTOR * p50(each, lightest))) {
                caveats.add(
                        "Nothing shows that \"%s\" fills a cluster, so the capacity may be higher; add more to --outstanding."
                                .formatted(load));
            }
        }
    }

    /** NaN if the case was never measured. */
    private double p50(Combination combination, Workload load) {
        return analysis.summary(new Sample.Case(combination, load))
                .map(ClusterReport.Summary::p50Micros)
                .orElse(Double.NaN);
    }
}
