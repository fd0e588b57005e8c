package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The meters of things that come and go, such as peers. Thread-safe. */
final class KeyedMeters<K> {

    private final MeterRegistry registry;
    private final Function<K, List<Meter>> bind;
    private final Map<K, List<Meter>> bound = new HashMap<>();
    private boolean isClosed;

    KeyedMeters(MeterRegistry registry, Function<K, List<Meter>> bind) {
        this.registry = registry;
        this.bind = bind;
    }

    /** Registers the meters of new keys, and removes those of all others. */
    synchronized void follow(Set<K> wanted) {
        bound.forEach((key, meters) -> {
            if (!wanted.contains(key)) {
                meters.forEach(registry::remove);
            }
        });
        bound.keySet().retainAll(wanted);
        add(wanted);
    }

    /** Registers the meters of new keys, and keeps all others. */
    synchronized void add(Set<K> keys) {
        if (!isClosed) {
            keys.forEach(key -> bound.computeIfAbsent(key, bind));
        }
    }

    /** Removes all meters, for good. */
    synchronized void close() {
        isClosed = true;
        follow(Set.of());
    }
}
