package io.quorate.runtime.host.loop;

import io.quorate.api.EngineEvent;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;

/** The counters of a replica. Thread-safe. */
public final class Counters {

    /** The quantities that are counted. Events are counted separately, by {@link EngineEvent.Kind}. */
    public enum Count {
        PROPOSALS(0),
        READS(1),
        MESSAGES_SENT(2),
        MESSAGE_BYTES_SENT(3),
        MESSAGES_RECEIVED(4),
        MESSAGES_DROPPED(5),
        /** Messages held back because the peer has not acknowledged this node's current boot. */
        MESSAGES_WITHHELD(6),
        /** Peers that have acknowledged this node's current boot. */
        INTRODUCTIONS(7),
        RECORDS_APPENDED(8),
        RECORD_BYTES_APPENDED(9),
        LOG_SYNCS(10),
        BATCHES(11),
        POSITIONS_DECIDED(12);

        private final int index;

        Count(int index) {
            this.index = index;
        }
    }

    /** One array, since a node with many groups finds each further object outside its caches. */
    private final AtomicLongArray counts = new AtomicLongArray(Count.values().length);

    /** Guarded by itself. */
    private final Map<EngineEvent.Kind, Long> events = new EnumMap<>(EngineEvent.Kind.class);

    public void add(Count count, long number) {
        counts.addAndGet(count.index, number);
    }

    public void add(Count count) {
        add(count, 1);
    }

    public void add(EngineEvent.Kind event) {
        synchronized (events) {
            events.merge(event, 1L, Long::sum);
        }
    }

    public long get(Count count) {
        return counts.get(count.index);
    }

    public SortedMap<String, Long> byName() {
        SortedMap<String, Long> named = new TreeMap<>();
        for (Count count : Count.values()) {
            named.put(word(count), get(count));
        }
        synchronized (events) {
            for (EngineEvent.Kind kind : EngineEvent.Kind.values()) {
                named.put("events_" + word(kind), events.getOrDefault(kind, 0L));
            }
        }
        return Collections.unmodifiableSortedMap(named);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
