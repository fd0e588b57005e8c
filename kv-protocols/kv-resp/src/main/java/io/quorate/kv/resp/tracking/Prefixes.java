package io.quorate.kv.resp.tracking;

import io.quorate.api.Bytes;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** The prefixes of the clients in broadcast mode. A key costs one look-up for each length in use. */
final class Prefixes {

    private final NavigableMap<Integer, Map<Bytes, Set<Tracker>>> byLength = new TreeMap<>();
    private int size;

    int size() {
        return size;
    }

    void add(Bytes prefix, Tracker tracker) {
        Map<Bytes, Set<Tracker>> alike = byLength.computeIfAbsent(prefix.size(), absent -> new HashMap<>());
        size += alike.containsKey(prefix) ? 0 : 1;
        alike.computeIfAbsent(prefix, absent -> new LinkedHashSet<>(2)).add(tracker);
    }

    void remove(Bytes prefix, Tracker tracker) {
        Map<Bytes, Set<Tracker>> alike = Objects.requireNonNull(byLength.get(prefix.size()));
        Set<Tracker> trackers = Objects.requireNonNull(alike.get(prefix));
        trackers.remove(tracker);
        if (trackers.isEmpty()) {
            alike.remove(prefix);
            size--;
        }
        if (alike.isEmpty()) {
            byLength.remove(prefix.size());
        }
    }

    void forEachMatching(Bytes key, BiConsumer<Bytes, Tracker> visitor) {
        byLength.headMap(key.size(), true).forEach((length, alike) -> {
            Bytes prefix = key.slice(0, length);
            alike.getOrDefault(prefix, Set.of()).forEach(tracker -> visitor.accept(prefix, tracker));
        });
    }
}
