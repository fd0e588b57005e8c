package io.quorate.server.repair;

import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.status.StatusPart;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the repairs of a node since its start: in the log, as events, and in its status. Thread-safe. */
final class RepairReport {

    private static final Logger LOG = LoggerFactory.getLogger(RepairReport.class);

    private final NodeId self;
    private final List<String> repairs = new ArrayList<>();
    private Consumer<String> listener = repair -> {};

    RepairReport(NodeId self) {
        this.self = self;
    }

    void progress(String what) {
        LOG.warn("node {} repairs its files, and {}", self, what);
    }

    synchronized void repaired(String what) {
        LOG.warn("node {} is repaired: {}; check its disk", self, what);
        repairs.add(what);
        listener.accept(what);
    }

    synchronized boolean isEmpty() {
        return repairs.isEmpty();
    }

    /**
     * Passes all past and future repairs to {@code next}. It replaces the previous listener, which belonged to a failed
     * attempt to start the node.
     */
    synchronized void subscribe(Consumer<String> next) {
        repairs.forEach(next);
        listener = next;
    }

    synchronized void addTo(StatusReply.Builder status) {
        status.putCounters("repairs", repairs.size());
        if (!repairs.isEmpty()) {
            StatusPart.explain(status, "last repair: " + repairs.get(repairs.size() - 1));
        }
    }
}
