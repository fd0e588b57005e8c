package io.quorate.bench.command;

import io.quorate.kv.v1.StatusReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts the syncs of the logs of nodes, any of which may be lost, or begin again from 0. */
final class SyncCount {

    private static final String LOG_SYNCS = "log_syncs";

    private final Map<Integer, Long> last = new HashMap<>();
    private long total;

    /** Adds the syncs since the previous call, and returns the sum, which never falls. */
    long after(List<StatusReply> nodes) {
        for (StatusReply node : nodes) {
            long now = node.getCountersOrDefault(LOG_SYNCS, 0);
            Long before = last.put(node.getNode(), now);
            if (before != null) {
                total += now >= before ? now - before : now;
            }
        }
        return total;
    }
}
