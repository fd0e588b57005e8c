package io.quorate.bench.command;

import io.quorate.bench.engine.EngineSample;
import io.quorate.bench.engine.RisingLoad.Climb;
import io.quorate.bench.engine.RisingLoad.End;
import io.quorate.bench.engine.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The bottleneck for the writes of a running cluster. A single write costs what a linearizable read
 * costs, and a sync of the disks.
 *
 * @param climbs the results of each kind of load
 * @param nodes the number of nodes
 * @param networkMicros the time that a write spends on networks, in microseconds
 */
record Bottleneck(List<Climb> climbs, int nodes, double networkMicros) {

    /** A part that is busy for this share of the time is the bottleneck. */
    private static final double MOST = 0.6;

    /** The bottleneck and the advice, as text; empty if it cannot be determined. */
    Optional<String> text() {
        Optional<Double> write = single(0);
        Optional<Double> read = single(100);
        if (write.isEmpty() || read.isEmpty()) {
            return Optional.empty();
        }
        double disk = Math.max(0, write.get() - read.get());
        double network = Math.min(networkMicros, write.get() - disk);
        String parts =
                String.format(
                        Locale.ROOT,
                        "A single write takes %s: about %s for the disks, %s for networks, the rest"
                                + " for processors.",
                        Verdict.millis(write.get()),
                        Verdict.millis(disk),
                        Verdict.millis(network));
        return Optional.of(
                parts
                        + climbs.stream()
                                .filter(climb -> Verdict.isWrites(climb.workload()))
                                .filter(climb -> climb.end() != End.HEAVIEST)
                                .findFirst()
                                .map(climb -> " " + limit(climb, disk, write.get()))
                                .orElse(""));
    }

    private String limit(Climb writes, double diskMicros, double singleMicros) {
        EngineSample most = writes.last();
        double syncsPerSecond = most.syncsPerOp() * most.opsPerSecond() / nodes;
        if (syncsPerSecond * diskMicros / 1e6 > MOST) {
            return "The disks limit writes. What helps: faster ones for the nodes' logs, such as"
                    + " SSDs that keep their cache when the power fails.";
        }
        if (writes.busy() > MOST) {
            return "This machine limits writes: its processors are busy with making them. What"
                    + " helps: to measure from another one.";
        }
        if (networkMicros > MOST * singleMicros) {
            return "The network limits writes. What helps: nodes and clients that are nearer to"
                    + " each other, and more writes at a time.";
        }
        return "The processors of the nodes limit writes. What helps: more of them, nothing else on"
                + " the nodes' machines, and transactions of many writes.";
    }

    /** The median latency of one operation at a time, in microseconds, if it was measured. */
    private Optional<Double> single(int readPercent) {
        return climbs.stream()
                .flatMap(climb -> climb.steps().stream())
                .filter(sample -> isSingle(sample.measured().workload(), readPercent))
                .map(EngineSample::p50Micros)
                .findFirst();
    }

    private static boolean isSingle(Workload workload, int readPercent) {
        return workload.outstanding() == 1
                && workload.readPercent() == readPercent
                && !workload.transactions();
    }
}
