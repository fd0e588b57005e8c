package io.quorate.bench.cluster;

import io.quorate.api.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Adds up a counter of nodes, any of which may stop responding or restart its count at 0. */
final class CounterSum {

    private final Map<NodeId, Long> last = new HashMap<>();
    private long total;

    /** Adds the increase since the node's previous report. Its first report adds nothing. */
    void update(NodeId node, long count) {
        Long before = last.put(node, count);
        if (before != null) {
            total += count >= before ? count - before : count;
        }
    }

    long total() {
        return total;
    }
}
