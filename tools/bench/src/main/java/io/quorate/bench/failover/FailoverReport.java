package io.quorate.bench.failover;

import io.quorate.bench.cluster.Audit;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Percentile;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The results of {@code bench failover}: the samples in the order taken, and a summary per cluster. */
record FailoverReport(Machine machine, FailoverOptions options, List<FailoverSample> samples, List<Summary> summaries) {

    /** The engine and transport of one measured cluster. */
    record Case(String engine, String transport) {
        @Override
        public String toString() {
            return engine + "/" + transport;
        }
    }

    /** The percentiles of a time over all rounds, in milliseconds, by nearest rank. */
    record Distribution(double p50, double p90, double p99, double max) {

        static Distribution of(List<FailoverSample> samples, ToDoubleFunction<FailoverSample> figure) {
            List<Double> values = samples.stream().mapToDouble(figure).boxed().toList();
            return new Distribution(
                    Percentile.of(values, 50),
                    Percentile.of(values, 90),
                    Percentile.of(values, 99),
                    Percentile.of(values, 100));
        }

        Distribution dividedBy(double unit) {
            return new Distribution(p50 / unit, p90 / unit, p99 / unit, max / unit);
        }
    }

    /**
     * One cluster over all rounds. {@link FailoverSample} defines the times.
     *
     * @param electionTimeoutMin the lower bound of the election timeout; null if unknown
     * @param electionTimeoutMax the upper bound; null if unknown
     * @param slow the rounds whose first write took longer than twice the upper bound
     */
    record Summary(
            Case combination,
            int rounds,
            @Nullable Duration electionTimeoutMin,
            @Nullable Duration electionTimeoutMax,
            Distribution elected,
            Distribution firstServed,
            Distribution outage,
            Distribution caughtUp,
            long slow,
            int acknowledged,
            int unknown,
            int refused,
            Audit findings) {

        static Summary of(Case parts, Optional<ElectionTimeout> timeout, List<FailoverSample> samples, Audit audit) {
            List<FailoverSample> own = samples.stream()
                    .filter(sample -> sample.combination().equals(parts))
                    .toList();
            double limit = timeout.map(known -> 2.0 * known.max().toMillis()).orElse(Double.POSITIVE_INFINITY);
            return new Summary(
                    parts,
                    own.size(),
                    timeout.map(ElectionTimeout::min).orElse(null),
                    timeout.map(ElectionTimeout::max).orElse(null),
                    Distribution.of(own, FailoverSample::electedMillis),
                    Distribution.of(own, FailoverSample::firstServedMillis),
                    Distribution.of(own, FailoverSample::outageMillis),
                    Distribution.of(own, FailoverSample::caughtUpMillis),
                    own.stream()
                            .filter(sample -> sample.firstServedMillis() > limit)
                            .count(),
                    audit.acknowledged(),
                    audit.unknown(),
                    audit.refused(),
                    audit);
        }
    }

    /** Whether every cluster has passed its audit. */
    boolean isGood() {
        return summaries.stream().allMatch(summary -> summary.findings().isExact());
    }
}
