package io.quorate.bench.groups;

import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Median;
import java.util.List;
import java.util.function.Function;

/**
 * The result of {@code quorate bench groups}. Each figure per node is that of the worst node.
 *
 * @param groupsLed the groups that had a leader after the start
 * @param threadsPerNode the highest thread count of a node's process in any sample
 * @param idleCoresPerNode the CPU that a node takes while all its groups are idle
 * @param idleHeapBytesPerNode the heap of an idle node after a full collection
 * @param lost acknowledged writes that were missing after all nodes had been killed under load
 * @param repeated writes that were applied more than once
 * @param loads the load on one group, and on many
 * @param askedWriteSeconds from the kill of one node until the writes that were sent right after
 *     the kill had all completed
 * @param start from the start of the processes until all groups had a leader
 * @param failover from the kill of one node until all groups had a leader
 * @param rebalance from that node's start until the leaders were spread evenly
 * @param restart from the start of all killed nodes until all groups had a leader
 */
record GroupsReport(
        Machine machine,
        double diskSyncMicros,
        GroupsOptions options,
        int groupsLed,
        int threadsPerNode,
        double idleCoresPerNode,
        long idleHeapBytesPerNode,
        long acknowledged,
        long lost,
        long repeated,
        List<Throughput> loads,
        double askedWriteSeconds,
        Course start,
        Course failover,
        Course rebalance,
        Course restart) {

    /** The writes that failed while the loads were measured, when no node was killed. */
    long failures() {
        return loads.stream().mapToLong(Throughput::failures).sum();
    }

    boolean isGood() {
        return lost == 0 && repeated == 0 && failures() == 0;
    }

    /**
     * The medians over all rounds of a load on this number of groups. The CPU time includes the
     * nodes and the load generator.
     */
    record Throughput(
            int groups,
            double writesPerSecond,
            double p50Micros,
            double p99Micros,
            double cpuMicrosPerWrite,
            double syncsPerWrite,
            long failures) {
        static Throughput of(int groups, List<Measurement> rounds) {
            return new Throughput(
                    groups,
                    median(rounds, Measurement::opsPerSecond),
                    median(rounds, round -> round.micros(50)),
                    median(rounds, round -> round.micros(99)),
                    median(rounds, Measurement::cpuMicrosPerOp),
                    median(rounds, round -> round.costOrZero(Cost.SYNCS)),
                    rounds.stream().mapToLong(round -> round.outcomes().failures()).sum());
        }

        private static double median(
                List<Measurement> rounds, Function<Measurement, Double> figure) {
            return Median.of(rounds.stream().map(figure).toList());
        }
    }

    /** One sample of the number of groups that each responding node leads. */
    record Reading(double seconds, List<Integer> leading) {}

    /** The duration of a phase of the benchmark, and the samples that were taken during it. */
    record Course(double seconds, List<Reading> readings) {
        List<Integer> lastLeading() {
            return readings.get(readings.size() - 1).leading();
        }
    }
}
