package io.quorate.bench.throughput;

import io.quorate.bench.answer.Answer;
import io.quorate.bench.load.Cost;
import io.quorate.bench.load.WarmUp;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Ratio;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of {@code bench} and {@code bench server}.
 *
 * @param answer which combination is better; null for the capacity of one running cluster
 * @param diskSyncMicros how long a sync of 4 KiB takes on the nodes' disk; null if not measured
 * @param samples all measurements, in the order in which they were taken
 * @param checks the state of the cluster after each sample and fail-over
 * @param comparisons each pair of combinations under each workload
 * @param conclusions the verdict on a running cluster; empty for clusters that the benchmark starts
 */
public record ClusterReport(
        @Nullable Answer answer,
        Machine machine,
        @Nullable Double diskSyncMicros,
        ClusterOptions options,
        List<ClusterWarmUp> warmUps,
        List<Sample> samples,
        List<FailOver> failOvers,
        List<Check> checks,
        List<Breakdown> breakdowns,
        List<Summary> summaries,
        List<Comparison> comparisons,
        List<Conclusion> conclusions) {

    /** The {@link WarmUp} of a cluster before a round. Round 0 is the warm-up of this JVM. */
    public record ClusterWarmUp(Combination combination, int round, long millis, boolean flat) {}

    /** One failure of a leader; see {@link Subject#failOver}. */
    public record FailOver(Combination combination, int round, LeaderFailure failure, double pauseMillis) {
        boolean hasEnded() {
            return Double.isFinite(pauseMillis);
        }
    }

    /**
     * What was found after a case.
     *
     * @param after the workload or the failure
     * @param hasLeaderMoved whether another node came to lead during a workload
     * @param agreement null if this kind of cluster does not compare its states
     */
    public record Check(
            Combination combination,
            int round,
            String after,
            boolean hasLeaderMoved,
            @Nullable Agreement agreement) {

        boolean has(Agreement.Verdict verdict) {
            return agreement != null && agreement.verdict() == verdict;
        }

        boolean fails(ClusterOptions options) {
            return has(Agreement.Verdict.DIFFERENT)
                    || (has(Agreement.Verdict.NOT_COMPARED) && options.needsAgreement());
        }
    }

    /** All that a run has observed, in its order. */
    public record Observations(
            List<ClusterWarmUp> warmUps,
            List<Sample> samples,
            List<FailOver> failOvers,
            List<Check> checks,
            List<Breakdown> breakdowns) {

        /** Empty lists, to which a run adds. */
        public Observations() {
            this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        }
    }

    /** A combination that failed in a round and was not measured any further, with the reason. */
    public record Breakdown(Combination combination, int round, String why) {}

    /**
     * The medians over all {@link Sample}s of a case, and the total of their failures.
     *
     * @param costsPerOp each over the samples that know it; NaN if none does
     */
    public record Summary(
            Sample.Case measured,
            double opsPerSecond,
            double p50Micros,
            double p99Micros,
            double p999Micros,
            double cpuMicrosPerOp,
            double syncsPerOp,
            double bytesPerOp,
            Map<Cost, Double> costsPerOp,
            long failures) {}

    /**
     * The ratios of the left combination's figures to the right one's. They are null if either combination had
     * failures, which make the figures incomparable.
     *
     * @param verdict the result in words: about throughput in a closed loop, about p99 in an open one
     */
    public record Comparison(
            Workload workload,
            Combination left,
            Combination right,
            @Nullable Ratio throughput,
            @Nullable Ratio p50,
            @Nullable Ratio p99,
            String verdict) {}

    /** A finding about a running cluster, in words, and whether it is good news. */
    public record Conclusion(boolean good, String text) {}

    /** Creates a report, and computes its summaries, comparisons and answer from the samples. */
    public static ClusterReport of(
            Machine machine,
            @Nullable Double diskSyncMicros,
            ClusterOptions options,
            Observations seen,
            List<Conclusion> conclusions) {
        SampleAnalysis analysis = new SampleAnalysis(seen.samples(), seen.breakdowns(), options.confidence());
        List<Summary> summaries = new ArrayList<>();
        List<Comparison> comparisons = new ArrayList<>();
        List<Conclusion> allConclusions = new ArrayList<>(conclusions);
        List<Combination> combinations = options.combinations();
        for (Workload workload : options.workloads()) {
            for (int i = 0; i < combinations.size(); i++) {
                Combination left = combinations.get(i);
                analysis.summary(new Sample.Case(left, workload)).ifPresent(summaries::add);
                analysis.costOfSubmit(workload, left).ifPresent(allConclusions::add);
                for (Combination right : combinations.subList(i + 1, combinations.size())) {
                    comparisons.add(analysis.comparison(workload, left, right));
                }
            }
        }
        return new ClusterReport(
                seen.warmUps().isEmpty() && combinations.size() == 1
                        ? null
                        : new ClusterAnswer(options, seen, analysis).draw(machine, diskSyncMicros),
                machine,
                diskSyncMicros,
                options,
                seen.warmUps(),
                seen.samples(),
                seen.failOvers(),
                seen.checks(),
                seen.breakdowns(),
                summaries,
                comparisons,
                allConclusions);
    }

    /** Whether nothing failed, the replicas agreed, and every conclusion is good. */
    public boolean isGood() {
        return breakdowns.isEmpty()
                && samples.stream().allMatch(each -> each.failures() == 0)
                && failOvers.stream().allMatch(FailOver::hasEnded)
                && checks.stream().noneMatch(check -> check.fails(options))
                && conclusions.stream().allMatch(Conclusion::good);
    }
}
