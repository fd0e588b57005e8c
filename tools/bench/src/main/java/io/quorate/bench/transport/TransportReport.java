package io.quorate.bench.transport;

import io.quorate.bench.load.WarmUp;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Median;
import io.quorate.bench.stats.Ratio;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The results of {@code bench transport}. The samples are in the order in which they were taken. */
record TransportReport(
        Machine machine,
        TransportOptions options,
        List<CaseWarmUp> warmUps,
        List<Sample> samples,
        List<Summary> summaries) {

    /** A transport or a Netty baseline, by name, under a load. */
    record Case(String transport, Traffic load) {
        @Override
        public String toString() {
            return transport + ", " + load;
        }
    }

    /** The {@link WarmUp} of a case. */
    record CaseWarmUp(Case measured, long millis, boolean flat) {}

    /**
     * One measurement of a case. A latency is that of a batch, from sending its first envelope to receiving its last.
     *
     * @param cpuMicrosPerEnvelope the CPU time of both processes; 0 if the system does not report it
     */
    record Sample(
            Case measured,
            int round,
            double envelopesPerSecond,
            double p50Micros,
            double p99Micros,
            double cpuMicrosPerEnvelope) {}

    /** The medians of a case over all rounds, and for a transport a comparison with each baseline. */
    record Summary(
            Case measured,
            double envelopesPerSecond,
            double p50Micros,
            double p99Micros,
            double cpuMicrosPerEnvelope,
            List<Comparison> comparisons) {}

    /**
     * The ratios of a transport's figures to those of a Netty baseline.
     *
     * @param bare the name of the baseline
     * @param verdict the result in words: about p50 for a round trip, otherwise about throughput
     */
    record Comparison(String bare, Ratio throughput, Ratio p50, String verdict) {}

    /** Creates a report, and computes its summaries from the samples. */
    static TransportReport of(
            Machine machine, TransportOptions options, List<CaseWarmUp> warmUps, List<Sample> samples) {
        Map<Case, List<Sample>> byCase = samples.stream().collect(Collectors.groupingBy(Sample::measured));
        List<Summary> summaries = new ArrayList<>();
        for (Case measured : options.cases()) {
            List<Sample> own = byCase.getOrDefault(measured, List.of());
            List<Comparison> comparisons = new ArrayList<>();
            if (!NettyEcho.NAMES.contains(measured.transport())) {
                for (String name : NettyEcho.NAMES) {
                    List<Sample> baseline = byCase.getOrDefault(new Case(name, measured.load()), List.of());
                    comparisons.add(compare(own, baseline, options.confidence));
                }
            }
            summaries.add(new Summary(
                    measured,
                    Median.of(own, Sample::envelopesPerSecond),
                    Median.of(own, Sample::p50Micros),
                    Median.of(own, Sample::p99Micros),
                    Median.of(own, Sample::cpuMicrosPerEnvelope),
                    comparisons));
        }
        return new TransportReport(machine, options, warmUps, samples, summaries);
    }

    private static Comparison compare(List<Sample> own, List<Sample> baseline, double confidence) {
        Case measured = own.get(0).measured();
        String name = baseline.get(0).measured().transport();
        Ratio throughput = Ratio.of(own, baseline, Sample::envelopesPerSecond, confidence);
        Ratio p50 = Ratio.of(own, baseline, Sample::p50Micros, confidence);
        String verdict = measured.load().equals(Traffic.ROUND_TRIP)
                ? "round trip: " + p50.verdict(measured.transport(), name)
                : "throughput, " + measured.load() + ": " + throughput.verdict(measured.transport(), name);
        return new Comparison(name, throughput, p50, verdict);
    }
}
