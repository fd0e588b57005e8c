package io.quorate.bench.server;

import io.quorate.bench.server.RisingLoad.Limit;
import io.quorate.bench.server.RisingLoad.Ramp;
import io.quorate.bench.throughput.Sample;
import io.quorate.bench.throughput.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds what limits the writes of a running cluster. A single write costs as much as a linearizable read plus a disk
 * sync, so the difference between their latencies is taken as the disk's time.
 *
 * @param networkMicros the time that a write spends on the network
 */
record Bottleneck(List<Ramp> ramps, int nodes, double networkMicros) {

    /** A resource that is busy for more than this share of the time is the bottleneck. */
    private static final double BUSY_SHARE = 0.6;

    /** The bottleneck and the advice, as text; empty if it cannot be determined. */
    Optional<String> text() {
        Optional<Double> write = single(0);
        Optional<Double> read = single(100);
        if (write.isEmpty() || read.isEmpty()) {
            return Optional.empty();
        }
        double disk = Math.max(0, write.get() - read.get());
        double network = Math.min(networkMicros, write.get() - disk);
        String parts = String.format(
                Locale.ROOT,
                "A single write takes %s: about %s for the disks, %s for networks, the rest" + " for processors.",
                Verdict.millis(write.get()),
                Verdict.millis(disk),
                Verdict.millis(network));
        return Optional.of(parts
                + ramps.stream()
                        .filter(ramp -> Verdict.isWrites(ramp.workload()))
                        .filter(ramp -> ramp.limit() != Limit.NONE)
                        .findFirst()
                        .map(ramp -> " " + limit(ramp, disk, write.get()))
                        .orElse(""));
    }

    private String limit(Ramp writes, double diskMicros, double singleMicros) {
        Sample heaviest = writes.last();
        double syncsPerSecond = heaviest.syncsPerOp() * heaviest.opsPerSecond() / nodes;
        if (syncsPerSecond * diskMicros / 1e6 > BUSY_SHARE) {
            return "The disks limit writes. What helps: faster ones for the nodes' logs, such as"
                    + " SSDs that keep their cache when the power fails.";
        }
        if (writes.clientCpuShare() > BUSY_SHARE) {
            return "This machine limits writes: its processors are busy with the load. What"
                    + " helps: to measure from another one.";
        }
        if (networkMicros > BUSY_SHARE * singleMicros) {
            return "The network limits writes. What helps: nodes and clients that are nearer to"
                    + " each other, and more writes at a time.";
        }
        return "The processors of the nodes limit writes. What helps: more of them, nothing else on"
                + " the nodes' machines, and transactions of many writes.";
    }

    /** The median latency, in microseconds, with only one operation in flight; empty if that was not measured. */
    private Optional<Double> single(int readPercent) {
        return ramps.stream()
                .flatMap(ramp -> ramp.steps().stream())
                .filter(sample -> isSingle(sample.measured().workload(), readPercent))
                .map(Sample::p50Micros)
                .findFirst();
    }

    private static boolean isSingle(Workload workload, int readPercent) {
        return workload.outstanding() == 1 && workload.readPercent() == readPercent && !workload.transactions();
    }
}
