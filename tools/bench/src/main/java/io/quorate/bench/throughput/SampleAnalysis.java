package io.quorate.bench.throughput;

import com.google.common.math.Quantiles;
import io.quorate.bench.load.Cost;
import io.quorate.bench.stats.Median;
import io.quorate.bench.stats.Ratio;
import io.quorate.bench.throughput.ClusterReport.Breakdown;
import io.quorate.bench.throughput.ClusterReport.Comparison;
import io.quorate.bench.throughput.ClusterReport.Summary;
import java.util.List;
import java.util.Optional;

/**
 * Summarizes and compares samples. They must be in the order in which they were taken, because a comparison pairs the
 * n-th samples of two cases, which come from the same round and the same cluster start within it.
 */
record SampleAnalysis(List<Sample> samples, List<Breakdown> breakdowns, double confidence) {

    /** The medians of a case; empty if it was never measured. */
    Optional<Summary> summary(Sample.Case measured) {
        List<Sample> own = samplesOf(measured);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Summary(
                measured,
                Median.of(own, Sample::opsPerSecond),
                Median.of(own, Sample::p50Micros),
                Median.of(own, Sample::p99Micros),
                Median.of(own, Sample::p999Micros),
                Median.of(own, Sample::cpuMicrosPerOp),
                Median.of(own, Sample::syncsPerOp),
                Median.of(own, Sample::bytesPerOp),
                Cost.each(cost -> median(own, cost)),
                own.stream().mapToLong(Sample::failures).sum()));
    }

    private static double median(List<Sample> samples, Cost cost) {
        List<Double> known = samples.stream()
                .map(sample -> cost.in(sample.costsPerOp()))
                .filter(figure -> !figure.isNaN())
                .toList();
        return known.isEmpty() ? Double.NaN : Quantiles.median().compute(known);
    }

    Comparison comparison(Workload workload, Combination left, Combination right) {
        List<Sample> lefts = samplesOf(new Sample.Case(left, workload));
        List<Sample> rights = samplesOf(new Sample.Case(right, workload));
        Optional<String> failure = failure(left, lefts).or(() -> failure(right, rights));
        if (failure.isPresent()) {
            String verdict =
                    String.format("%s: NO RATIO between %s and %s, since %s", workload, left, right, failure.get());
            return new Comparison(workload, left, right, null, null, null, verdict);
        }
        Ratio throughput = Ratio.of(lefts, rights, Sample::opsPerSecond, confidence);
        Ratio p50 = Ratio.of(lefts, rights, Sample::p50Micros, confidence);
        Ratio p99 = Ratio.of(lefts, rights, Sample::p99Micros, confidence);
        String verdict = workload.isClosed()
                ? ", throughput: " + throughput.verdict(left.toString(), right.toString())
                : ", p99: " + p99.verdict(left.toString(), right.toString());
        return new Comparison(workload, left, right, throughput, p50, p99, workload + verdict);
    }

    /**
     * Compares a workload that uses {@code submit} with the same workload using {@code propose}; empty unless both ran
     * without failures.
     */
    Optional<ClusterReport.Conclusion> costOfSubmit(Workload workload, Combination combination) {
        if (workload.write() == null || workload.write() == Write.PROPOSE || !workload.isClosed()) {
            return Optional.empty();
        }
        List<Sample> submits = samplesOf(new Sample.Case(combination, workload));
        List<Sample> proposals = samplesOf(new Sample.Case(combination, workload.by(Write.PROPOSE)));
        if (proposals.isEmpty()
                || failure(combination, submits)
                        .or(() -> failure(combination, proposals))
                        .isPresent()) {
            return Optional.empty();
        }
        Ratio ratio = Ratio.of(submits, proposals, Sample::opsPerSecond, confidence);
        return Optional.of(new ClusterReport.Conclusion(
                true,
                combination
                        + ", "
                        + workload
                        + ", throughput: "
                        + ratio.verdict(workload.write().toString(), Write.PROPOSE.toString())));
    }

    /** Describes the breakdown or the failed operations of a combination, if it had any. */
    private Optional<String> failure(Combination combination, List<Sample> own) {
        for (Breakdown breakdown : breakdowns) {
            if (breakdown.combination().equals(combination)) {
                return Optional.of(String.format(
                        "%s broke down in round %s: %s", combination, breakdown.round(), breakdown.why()));
            }
        }
        List<Sample> failed =
                own.stream().filter(sample -> sample.failures() > 0).toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        long failures = failed.stream().mapToLong(Sample::failures).sum();
        return Optional.of(String.format(
                "%s operations of %s failed, in %s of %s starts: %s",
                failures, combination, failed.size(), own.size(), failed.get(0).why()));
    }

    /** Whether a case was measured in every round, and nothing of it has failed. */
    boolean isSound(Sample.Case measured) {
        List<Sample> own = samplesOf(measured);
        return !own.isEmpty() && failure(measured.combination(), own).isEmpty();
    }

    List<Sample> samplesOf(Sample.Case measured) {
        return samples.stream()
                .filter(sample -> sample.measured().equals(measured))
                .toList();
    }
}
