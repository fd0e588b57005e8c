package io.quorate.bench.server;

import io.quorate.bench.report.Figures;
import io.quorate.bench.server.RisingLoad.Limit;
import io.quorate.bench.server.RisingLoad.Ramp;
import io.quorate.bench.throughput.ClusterReport.Conclusion;
import io.quorate.bench.throughput.Sample;
import io.quorate.bench.throughput.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Puts the results of a running cluster into words: its capacity, and its bottleneck.
 *
 * @param networkMicros the time that a write spends on the network
 * @param latencyMax the limit of the p99 latency
 */
record Verdict(List<Ramp> ramps, int nodes, double networkMicros, Duration latencyMax) {

    /** Typical uses of a cluster, each with the write rate that it needs. */
    private static final List<Use> USES = List.of(
            new Use(5_000, "an application that writes all the time"),
            new Use(500, "the locks, queues and services of many clients"),
            new Use(50, "configuration, locks and leader elections"),
            new Use(0, "configuration that seldom changes, and not for more"));

    private record Use(double perSecond, String text) {}

    List<Conclusion> conclusions() {
        List<Conclusion> all = new ArrayList<>();
        for (Ramp ramp : ramps) {
            all.add(new Conclusion(
                    isGood(ramp),
                    ramp.best().map(best -> describeCapacity(ramp, best)).orElse("") + explainLimit(ramp)));
        }
        ramps.stream()
                .filter(ramp -> isWrites(ramp.workload()))
                .max((one, other) -> Double.compare(rate(one), rate(other)))
                .flatMap(Ramp::best)
                .ifPresent(best -> all.add(new Conclusion(true, use(best.opsPerSecond()))));
        new Bottleneck(ramps, nodes, networkMicros).text().ifPresent(text -> all.add(new Conclusion(true, text)));
        return all;
    }

    private static boolean isGood(Ramp ramp) {
        boolean isClosed = ramp.workload().isClosed();
        return ramp.best().isPresent() && (isClosed || ramp.limit() == Limit.NONE);
    }

    private static double rate(Ramp ramp) {
        return ramp.best().map(Sample::opsPerSecond).orElse(0.0);
    }

    static boolean isWrites(Workload workload) {
        return workload.readPercent() == 0 && !workload.transactions();
    }

    private static String use(double perSecond) {
        Use fits = USES.stream()
                .filter(use -> perSecond >= use.perSecond())
                .findFirst()
                .orElseThrow();
        return "Fine for "
                + fits.text()
                + ". Plan with half of these figures: there are peaks, and times when a node is"
                + " missing.";
    }

    private static String describeCapacity(Ramp ramp, Sample best) {
        return String.format(
                Locale.ROOT,
                "Fine for %,.0f %s a second: half of them take up to %s, 99 of 100 up to %s. ",
                best.opsPerSecond(),
                operations(ramp.workload()),
                millis(best.p50Micros()),
                millis(best.p99Micros()));
    }

    private static String operations(Workload workload) {
        String what = workload.transactions()
                ? "transactions"
                : switch (workload.readPercent()) {
                    case 0 -> "writes";
                    case 100 -> "linearizable reads";
                    default -> "reads and writes";
                };
        return what
                + " of "
                + workload.size()
                + " bytes"
                + (workload.connections() == 1 ? "" : " over " + workload.connections() + " connections");
    }

    /** Explains why the load was not raised any further. */
    private String explainLimit(Ramp ramp) {
        Sample last = ramp.last();
        Workload workload = ramp.workload();
        String load = operations(workload)
                + (workload.isClosed()
                        ? ", " + workload.outstanding() + " at a time"
                        : ", " + workload.perSecond() + " a second");
        return switch (ramp.limit()) {
            case NONE ->
                workload.isClosed()
                        ? "More at a time may bring more: --outstanding " + 4 * workload.outstanding() + "."
                        : "It kept up with the rate.";
            case NO_GAIN ->
                workload.isClosed()
                        ? "More at a time only wait longer."
                        : String.format(
                                Locale.ROOT, "NOT fine for %s: only %,.0f were done.", load, last.opsPerSecond());
            case SLOW ->
                String.format(
                        Locale.ROOT,
                        "NOT fine for %s: 1 of 100 takes %s or longer, and --within allows" + " %s.",
                        load,
                        millis(last.p99Micros()),
                        millis(latencyMax.toNanos() / 1e3));
            case FAILURES -> "NOT fine for " + load + ": " + last.failures() + " failed: " + last.why();
        };
    }

    static String millis(double micros) {
        return Figures.number(micros / 1e3) + " ms";
    }
}
