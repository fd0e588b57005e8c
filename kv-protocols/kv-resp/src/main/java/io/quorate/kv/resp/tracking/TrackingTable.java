package io.quorate.kv.resp.tracking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.event.EventConsumer;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.data.TouchedKeys;
import io.quorate.kv.resp.program.tracking.KeyReport;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The tracked keys and prefixes of the connections of one event loop. A key stands for that name in every database.
 * {@link KeyReport} explains moments.
 *
 * <p>Invariant: once a change is applied at this node, each client that has read the key at an earlier moment gets an
 * invalidation, and gets it after the reply to that read.
 */
public final class TrackingTable implements EventConsumer {

    /** The approximate object overhead of a key that one client tracks. */
    private static final int ITEM_BYTES = 320;

    /** The numbers that INFO reports. An item is a key with one of its clients. */
    public record Sizes(long clients, long keys, long items, long prefixes) {

        static final Sizes NONE = new Sizes(0, 0, 0, 0);

        Sizes plus(Sizes other) {
            return new Sizes(
                    clients + other.clients, keys + other.keys, items + other.items, prefixes + other.prefixes);
        }
    }

    private final Tracking node;
    private final Executor loop;
    private final Set<Tracker> trackers = new LinkedHashSet<>();

    /** For each key, the oldest first: its readers, each with the moment of its first read. */
    private final Map<Bytes, Map<Tracker, Long>> readers = new LinkedHashMap<>();

    private final Prefixes prefixes = new Prefixes();

    /** The clients that have got invalidations since the last flush. */
    private final Set<Tracker> reached = new LinkedHashSet<>();

    /** The keys for which the command at {@link #version} has emitted more than their rows tell. */
    private Set<Bytes> explained = new HashSet<>();

    private long version;
    private @Nullable RecentChanges recent;
    private long items;
    private long bytes;
    private volatile Sizes sizes = Sizes.NONE;

    TrackingTable(Tracking node, Executor loop) {
        this.node = node;
        this.loop = loop;
    }

    Sizes sizes() {
        return sizes;
    }

    private void publishSizes() {
        sizes = new Sizes(trackers.size(), readers.size(), items, prefixes.size());
    }

    void join(Tracker tracker, Set<Bytes> ownPrefixes) {
        if (recent == null) {
            recent = new RecentChanges();
        }
        trackers.add(tracker);
        ownPrefixes.forEach(prefix -> prefixes.add(prefix, tracker));
        publishSizes();
    }

    void leave(Tracker tracker, Set<Bytes> ownPrefixes) {
        List.copyOf(tracker.keys()).forEach(key -> forget(key, tracker));
        ownPrefixes.forEach(prefix -> prefixes.remove(prefix, tracker));
        trackers.remove(tracker);
        if (trackers.isEmpty()) {
            recent = null;
        }
        publishSizes();
    }

    /** Tracks a key that was read, or invalidates it if a change has overtaken the reply. */
    void onRead(Tracker tracker, Bytes key, long moment) {
        if (Objects.requireNonNull(recent).outdate(key, moment)) {
            invalidate(key, tracker);
        } else if (!tracker.isBroadcast() && !tracker.keys().contains(key)) {
            // A slice would keep the reply of the whole batch in memory.
            Bytes copy = Bytes.wrap(key.toByteArray());
            tracker.keys().add(copy);
            readers.computeIfAbsent(copy, absent -> new LinkedHashMap<>(2)).put(tracker, moment);
            items++;
            bytes += ITEM_BYTES + key.size();
            evictOldest();
        }
    }

    private void evictOldest() {
        while (bytes > node.tableBytesMax()) {
            invalidateReaders(readers.keySet().iterator().next(), Long.MAX_VALUE, TouchedKeys.ANYBODY);
        }
    }

    private void forget(Bytes key, Tracker tracker) {
        if (tracker.keys().remove(key)) {
            Map<Tracker, Long> others = Objects.requireNonNull(readers.get(key));
            others.remove(tracker);
            if (others.isEmpty()) {
                readers.remove(key);
            }
            items--;
            bytes -= ITEM_BYTES + key.size();
        }
    }

    private void invalidate(Bytes key, Tracker tracker) {
        forget(key, tracker);
        tracker.invalidate(key, key);
        reached.add(tracker);
    }

    private void invalidateReaders(Bytes key, long moment, long writer) {
        Map<Tracker, Long> ofKey = readers.get(key);
        if (ofKey != null) {
            for (Tracker tracker : List.copyOf(ofKey.keySet())) {
                if (ofKey.getOrDefault(tracker, moment) < moment && !tracker.ignores(writer)) {
                    invalidate(key, tracker);
                }
            }
        }
    }

    /**
     * Invalidates the keys that a client of this node has changed, without waiting until this node applies the write.
     * So an application's cache does not hide its own writes.
     */
    void onWritten(KeyReport report, long writer) {
        for (TrackingTable table : node.tables()) {
            Runnable invalidate =
                    () -> report.changed().forEach(key -> table.invalidateReaders(key, report.moment(), writer));
            if (table.equals(this)) {
                invalidate.run();
            } else if (table.isListening() && !report.changed().isEmpty()) {
                table.loop.execute(() -> {
                    invalidate.run();
                    table.flush();
                });
            }
        }
    }

    /** Invalidates each key by its name, since not every library understands the message for all. */
    void invalidateEach(Tracker tracker) {
        List.copyOf(tracker.keys()).forEach(key -> invalidate(key, tracker));
        if (tracker.isBroadcast()) {
            tracker.invalidateAll();
            reached.add(tracker);
        }
    }

    @Override
    public boolean isListening() {
        return sizes.clients() > 0;
    }

    @Override
    public boolean wantsChanges() {
        return isListening();
    }

    @Override
    public void onEvent(long at, Event event) {
        if (at != version) {
            version = at;
            explained = explained.isEmpty() ? explained : new HashSet<>();
        }
        if (recent != null && event instanceof Event.Changed changed && !explained.contains(changed.key())) {
            onChanged(changed, recent);
        } else if (recent != null && event instanceof Event.Replaced) {
            onReplaced(KeyReport.momentOf(at, true), recent);
        }
    }

    private void onChanged(Event.Changed changed, RecentChanges changes) {
        Bytes key = changed.key();
        long moment = KeyReport.momentOf(version, changed.followsRead());
        if (changed.followsRead() || changed.writer() != TouchedKeys.ANYBODY) {
            explained.add(key);
        }
        changes.add(key, moment);
        invalidateReaders(key, moment, changed.writer());
        prefixes.forEachMatching(key, (prefix, tracker) -> {
            if (tracker.hasBegunBefore(moment) && !tracker.ignores(changed.writer())) {
                tracker.invalidate(prefix, key);
                reached.add(tracker);
            }
        });
    }

    private void onReplaced(long moment, RecentChanges changes) {
        changes.addToAll(moment);
        for (Tracker tracker : trackers) {
            if (tracker.hasBegunBefore(moment)) {
                List.copyOf(tracker.keys()).forEach(key -> forget(key, tracker));
                tracker.invalidateAll();
                reached.add(tracker);
            }
        }
    }

    @Override
    public void onGap(long at) {
        if (recent != null) {
            recent.addToAll(KeyReport.momentOf(at, true));
            trackers.forEach(this::invalidateEach);
        }
    }

    @Override
    public void flush() {
        List<Tracker> served = List.copyOf(reached);
        reached.clear();
        served.forEach(Tracker::flush);
        publishSizes();
    }
}
