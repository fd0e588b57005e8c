package io.quorate.bench.cluster;

import io.quorate.api.NodeId;
import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Work;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds up the counters of nodes, any of which may stop responding or restart its counts at 0. */
final class CounterSum {

    private final Map<NodeId, Work> last = new HashMap<>();
    private final Map<Cost, Long> totals = new EnumMap<>(Cost.class);

    /** Adds the increases since the node's previous report. Its first report adds nothing. */
    void update(NodeId node, Work report) {
        Map<Cost, Long> previous = last.getOrDefault(node, report).counts();
        last.put(node, report);
        report.counts().forEach((cost, count) -> {
            long before = previous.getOrDefault(cost, 0L);
            totals.merge(cost, count >= before ? count - before : count, Long::sum);
        });
    }

    /** The totals of the costs that the last report of every node has. */
    Work total() {
        Map<Cost, Long> known = new EnumMap<>(totals);
        known.keySet().retainAll(Work.sum(List.copyOf(last.values())).counts().keySet());
        return new Work(known);
    }
}
