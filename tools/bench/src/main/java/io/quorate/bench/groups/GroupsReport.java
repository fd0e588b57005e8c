package io.quorate.bench.groups;

import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Measurement;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Median;
import java.util.List;

/**
 * The result of {@code quorate bench groups}. Each figure per node is that of the worst node.
 *
 * @param groupsLed the groups that had a leader after the start
 * @param threadsPerNode the highest thread count of a node's process in any sample
 * @param idleCoresPerNode the CPU that a node takes while all its groups are idle
 * @param idleHeapBytesPerNode the heap of an idle node after a full collection
 * @param lost acknowledged writes that were missing after all nodes had been killed under load
 * @param repeated writes that were applied more than once
 * @param calls the figures of each load
 * @param loads of those, the writes at the leaders: to one group, and to many
 * @param askedWriteSeconds from the kill of one node until the writes that were sent right after the kill had all
 *     completed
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
        List<Calls> calls,
        List<Throughput> loads,
        double askedWriteSeconds,
        Course start,
        Course failover,
        Course rebalance,
        Course restart) {

    /** The calls that failed while the loads were measured, when no node was killed. */
    long failures() {
        return calls.stream().mapToLong(Calls::failures).sum();
    }

    boolean isGood() {
        return lost == 0 && repeated == 0 && failures() == 0;
    }

    /**
     * The medians over all rounds of a load.
     *
     * @param cpuMicrosPerCall the CPU time of the nodes and the load generator
     * @param cpuOverOneGroup that time as a multiple of the {@linkplain GroupLoad#base same call's at the leader of one
     *     group}
     */
    record Calls(
            GroupLoad load,
            double perSecond,
            double p50Micros,
            double p99Micros,
            double cpuMicrosPerCall,
            double cpuOverOneGroup,
            double syncsPerCall,
            long failures) {
        static Calls of(GroupLoad load, List<Measurement> rounds, List<Measurement> base) {
            double cpuMicros = Median.of(rounds, Measurement::cpuMicrosPerOp);
            return new Calls(
                    load,
                    Median.of(rounds, Measurement::opsPerSecond),
                    Median.of(rounds, round -> round.micros(50)),
                    Median.of(rounds, round -> round.micros(99)),
                    cpuMicros,
                    cpuMicros / Median.of(base, Measurement::cpuMicrosPerOp),
                    Median.of(rounds, round -> round.costOrZero(Cost.SYNCS)),
                    rounds.stream()
                            .mapToLong(round -> round.outcomes().failures())
                            .sum());
        }
    }

    /** The {@link Calls} that submit at the leaders of this number of groups. */
    record Throughput(
            int groups,
            double writesPerSecond,
            double p50Micros,
            double p99Micros,
            double cpuMicrosPerWrite,
            double syncsPerWrite,
            long failures) {
        static List<Throughput> among(List<Calls> all) {
            return all.stream()
                    .filter(calls -> calls.load().call() == GroupLoad.Call.SUBMIT)
                    .filter(calls -> calls.load().at() == GroupLoad.Place.LEADER)
                    .map(Throughput::of)
                    .toList();
        }

        private static Throughput of(Calls calls) {
            return new Throughput(
                    calls.load().groups(),
                    calls.perSecond(),
                    calls.p50Micros(),
                    calls.p99Micros(),
                    calls.cpuMicrosPerCall(),
                    calls.syncsPerCall(),
                    calls.failures());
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
