package io.quorate.runtime.group;

import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.runtime.platform.Lanes;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The limit that the {@link EventLog}s of a node's groups share. A period begins with an event. Within it, the first
 * events of each kind get their lines, and one line at its end counts the others. Thread-safe.
 */
public final class EventSummary {

    private static final int LINES_PER_KIND_MAX = 10;
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final NodeId self;
    private final Lanes lanes;
    private final Map<EngineEvent.Kind, Integer> counts = new EnumMap<>(EngineEvent.Kind.class);

    /** The groups with an event that has had no line in this period. */
    private final BitSet groups = new BitSet();

    /** @param lanes stay the caller's */
    public EventSummary(NodeId self, Lanes lanes) {
        this.self = self;
        this.lanes = lanes;
    }

    /** The log for one more group. */
    public EventLog newLog() {
        return new EventLog(this::hasRoom);
    }

    private synchronized boolean hasRoom(EngineEvent event) {
        if (counts.isEmpty()) {
            lanes.loopAfter(PERIOD_NANOS, this::endPeriod);
        }
        if (counts.merge(event.kind(), 1, Integer::sum) <= LINES_PER_KIND_MAX) {
            return true;
        }
        groups.set(event.group());
        return false;
    }

    /** Logs what was left out. The node calls this too, after it has closed its groups. */
    public void endPeriod() {
        Map<String, Integer> leftOut = new TreeMap<>();
        int groupCount;
        synchronized (this) {
            counts.forEach((kind, count) -> {
                if (count > LINES_PER_KIND_MAX) {
                    leftOut.put(EventLog.wordOf(kind), count - LINES_PER_KIND_MAX);
                }
            });
            groupCount = groups.cardinality();
            counts.clear();
            groups.clear();
        }
        if (groupCount > 0) {
            EventLog.logSummary(self, groupCount, leftOut);
        }
    }
}
