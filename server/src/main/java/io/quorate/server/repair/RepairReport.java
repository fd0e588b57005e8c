package io.quorate.server.repair;

import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.status.StatusPart;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the repairs of a node since its start: in the log, as events, and in its status.
 * Thread-safe.
 */
final class RepairReport {

    private static final Logger LOG = LoggerFactory.getLogger(RepairReport.class);

    private final NodeId self;
    private final List<String> untold = new ArrayList<>();
    private Consumer<String> events = untold::add;
    private long repairs;
    private String last = "";

    RepairReport(NodeId self) {
        this.self = self;
    }

    void progress(String what) {
        LOG.warn("node {} repairs its files, and {}", self, what);
    }

    synchronized void repaired(String what) {
        LOG.warn("node {} is repaired: {}; check its disk", self, what);
        repairs++;
        last = what;
        events.accept(what);
    }

    synchronized boolean isEmpty() {
        return repairs == 0;
    }

    /** Hands all repairs to {@code listener}, the earlier ones too. */
    synchronized void tell(Consumer<String> listener) {
        untold.forEach(listener);
        untold.clear();
        events = listener;
    }

    synchronized void addTo(StatusReply.Builder status) {
        status.putCounters("repairs", repairs);
        if (repairs > 0) {
            StatusPart.explain(status, "last repair: " + last);
        }
    }
}
