package io.quorate.bench.cluster;

import io.quorate.api.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Adds up the log syncs of nodes, any of which may stop responding or restart its count at 0. */
final class SyncCount {

    private final Map<NodeId, Long> last = new HashMap<>();
    private long total;

    /** Adds the syncs since the node's previous report. Its first report adds nothing. */
    void update(NodeId node, long syncs) {
        Long before = last.put(node, syncs);
        if (before != null) {
            total += syncs >= before ? syncs - before : syncs;
        }
    }

    long total() {
        return total;
    }
}
