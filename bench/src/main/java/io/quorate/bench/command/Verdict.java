package io.quorate.bench.command;

import io.quorate.bench.engine.EngineReport.Conclusion;
import io.quorate.bench.engine.EngineSample;
import io.quorate.bench.engine.RisingLoad.Climb;
import io.quorate.bench.engine.RisingLoad.End;
import io.quorate.bench.engine.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Interprets the figures of a running cluster: its capacity, and its bottleneck.
 *
 * @param climbs the results of each kind of load
 * @param nodes the number of nodes
 * @param networkMicros the time that a write spends on networks
 * @param latencyMax how long 99 of 100 operations may take
 */
record Verdict(List<Climb> climbs, int nodes, double networkMicros, Duration latencyMax) {

    /** Writes a second that are enough for some use. */
    private static final List<Use> USES =
            List.of(
                    new Use(5_000, "an application that writes all the time"),
                    new Use(500, "the locks, queues and services of many clients"),
                    new Use(50, "configuration, locks and leader elections"),
                    new Use(0, "configuration that seldom changes, and not for more"));

    private record Use(double perSecond, String text) {}

    List<Conclusion> conclusions() {
        List<Conclusion> all = new ArrayList<>();
        for (Climb climb : climbs) {
            all.add(
                    new Conclusion(
                            isGood(climb),
                            climb.best().map(best -> fine(climb, best)).orElse("") + why(climb)));
        }
        climbs.stream()
                .filter(climb -> isWrites(climb.workload()))
                .max((one, other) -> Double.compare(rate(one), rate(other)))
                .flatMap(Climb::best)
                .ifPresent(best -> all.add(new Conclusion(true, use(best.opsPerSecond()))));
        new Bottleneck(climbs, nodes, networkMicros)
                .text()
                .ifPresent(text -> all.add(new Conclusion(true, text)));
        return all;
    }

    private static boolean isGood(Climb climb) {
        boolean isClosed = climb.workload().isClosed();
        return climb.best().isPresent() && (isClosed || climb.end() == End.HEAVIEST);
    }

    private static double rate(Climb climb) {
        return climb.best().map(EngineSample::opsPerSecond).orElse(0.0);
    }

    static boolean isWrites(Workload workload) {
        return workload.readPercent() == 0 && !workload.transactions();
    }

    private static String use(double perSecond) {
        Use fits =
                USES.stream().filter(use -> perSecond >= use.perSecond()).findFirst().orElseThrow();
        return "Fine for "
                + fits.text()
                + ". Plan with half of these figures: there are peaks, and times when a node is"
                + " missing.";
    }

    private static String fine(Climb climb, EngineSample best) {
        return String.format(
                Locale.ROOT,
                "Fine for %,.0f %s a second: half of them take up to %s, 99 of 100 up to %s. ",
                best.opsPerSecond(),
                operations(climb.workload()),
                millis(best.p50Micros()),
                millis(best.p99Micros()));
    }

    private static String operations(Workload workload) {
        String what =
                workload.transactions()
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
                + (workload.connections() == 1
                        ? ""
                        : " over " + workload.connections() + " connections");
    }

    /** Why the load was not heavier. */
    private String why(Climb climb) {
        EngineSample last = climb.last();
        Workload workload = climb.workload();
        String load =
                operations(workload)
                        + (workload.isClosed()
                                ? ", " + workload.outstanding() + " at a time"
                                : ", " + workload.perSecond() + " a second");
        return switch (climb.end()) {
            case HEAVIEST ->
                    workload.isClosed()
                            ? "More at a time may bring more: --outstanding "
                                    + 4 * workload.outstanding()
                                    + "."
                            : "It kept up with the rate.";
            case NO_GAIN ->
                    workload.isClosed()
                            ? "More at a time only wait longer."
                            : String.format(
                                    Locale.ROOT,
                                    "NOT fine for %s: only %,.0f were done.",
                                    load,
                                    last.opsPerSecond());
            case SLOW ->
                    String.format(
                            Locale.ROOT,
                            "NOT fine for %s: 1 of 100 takes %s or longer, and --within allows"
                                    + " %s.",
                            load,
                            millis(last.p99Micros()),
                            millis(latencyMax.toNanos() / 1e3));
            case FAILURES ->
                    "NOT fine for " + load + ": " + last.failures() + " failed: " + last.why();
        };
    }

    static String millis(double micros) {
        return BenchRun.number(micros / 1e3) + " ms";
    }
}
