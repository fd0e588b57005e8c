package io.quorate.server.catalog;

import io.quorate.server.lifecycle.Container;
import io.quorate.server.lifecycle.NodeWide;
import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** The containers of the namespaces whose replicas run on this node. Thread-safe. */
@Singleton
@NodeWide
public final class OpenNamespaces {

    private final Map<String, Container> byName = new ConcurrentSkipListMap<>();

    /** Empty also for {@code default}. The container may be closed at any time. */
    public Optional<Container> get(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Map<String, Container> all() {
        return Collections.unmodifiableMap(byName);
    }

    public void add(String name, Container container) {
        byName.put(name, container);
    }

    public void remove(String name, Container container) {
        byName.remove(name, container);
    }
}
