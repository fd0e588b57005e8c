package io.quorate.kv.state;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The client column families, each with its incarnation: the version that created it. The applying thread changes this
 * before it writes to the store, so other threads may see it ahead of the store.
 */
final class Families {

    private final Map<String, Long> incarnations = new ConcurrentHashMap<>();
    private final Map<Long, String> names = new HashMap<>();

    void reset(Map<String, Long> stored) {
        incarnations.clear();
        names.clear();
        stored.forEach(this::add);
    }

    void add(String name, long incarnation) {
        StateInvariant.check(
                !incarnations.containsKey(name), "version %d creates a column family that exists", incarnation);
        StateInvariant.check(!names.containsKey(incarnation), "version %d creates two column families", incarnation);
        incarnations.put(name, incarnation);
        names.put(incarnation, name);
    }

    void remove(String name) {
        Long incarnation = incarnations.remove(name);
        StateInvariant.check(
                incarnation != null && incarnation > 0, "a missing or the default column family is dropped");
        names.remove(incarnation);
    }

    Set<String> names() {
        return incarnations.keySet();
    }

    /** The version that created a column family; null if the column family does not exist. Any thread may call this. */
    @Nullable
    Long find(String name) {
        return incarnations.get(name);
    }

    /** The version that created a column family, which must exist. */
    long incarnation(String name) {
        Long incarnation = incarnations.get(name);
        if (incarnation == null) {
            throw new IllegalStateException("column family '" + name + "' is used, but does not exist");
        }
        return incarnation;
    }

    /** The name of the column family that was created at the version {@code incarnation}; null if it was dropped. */
    @Nullable
    String name(long incarnation) {
        return names.get(incarnation);
    }
}
