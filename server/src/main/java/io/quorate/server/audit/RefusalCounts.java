package io.quorate.server.audit;

import io.quorate.api.HostPort;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts refused requests by kind, and hands out a bounded number of them for each period. So nobody can push other
 * records out of the audit log by being refused. Thread-safe.
 */
final class RefusalCounts {

    static final int KINDS_MAX = 128;
    static final int LINES_PER_PERIOD = 20;

    private record Kind(String user, String protocol, Refusal.Reason reason, String action, String object) {}

    private record Source(Kind kind, String host) {}

    /**
     * The refusals of a period that are not written yet.
     *
     * @param repeated for each kind and host, those after the first
     * @param others the number of those for which no line was left
     */
    record Unwritten(List<Refusal> repeated, long others) {}

    /** The oldest first. */
    private final Map<Kind, Refusal> latest = new LinkedHashMap<>();

    /** Counts from 0, since the first one is written at once. */
    private final Map<Source, Refusal> ofPeriod = new LinkedHashMap<>();

    private long others;
    private long nextId;

    /** Counts a refusal, and returns whether to write it now. */
    synchronized boolean add(Requester who, Refusal.Reason reason, String action, String object, long millis) {
        Kind kind = new Kind(who.user(), who.protocol(), reason, action, object);
        Refusal known = latest.remove(kind);
        Refusal none = new Refusal(nextId, who, reason, action, object, 0, millis, millis);
        if (known == null) {
            nextId++;
        }
        latest.put(kind, again(known == null ? none : known, who, millis));
        if (latest.size() > KINDS_MAX) {
            latest.remove(latest.keySet().iterator().next());
        }
        String host = HostPort.findLenient(who.address()).map(HostPort::host).orElse(who.address());
        Source source = new Source(kind, host);
        if (ofPeriod.computeIfPresent(source, (same, seen) -> again(seen, who, millis)) != null) {
            return false;
        }
        if (ofPeriod.size() == LINES_PER_PERIOD) {
            others++;
            return false;
        }
        ofPeriod.put(source, none);
        return true;
    }

    private static Refusal again(Refusal seen, Requester who, long millis) {
        return new Refusal(
                seen.id(),
                who,
                seen.reason(),
                seen.action(),
                seen.object(),
                seen.count() + 1,
                seen.firstMillis(),
                millis);
    }

    synchronized Unwritten endPeriod() {
        Unwritten unwritten = new Unwritten(
                ofPeriod.values().stream().filter(each -> each.count() > 0).toList(), others);
        ofPeriod.clear();
        others = 0;
        return unwritten;
    }

    synchronized List<Refusal> newestFirst() {
        List<Refusal> all = new ArrayList<>(latest.values());
        Collections.reverse(all);
        return all;
    }

    synchronized void clear() {
        latest.clear();
    }
}
