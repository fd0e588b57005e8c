package io.quorate.server.replica;

import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The replicas of further namespaces that run on this node. Thread-safe. */
@Singleton
public final class OpenNamespaces {

    private final Map<String, KvReplica> byName = new ConcurrentSkipListMap<>();
    private final Map<Integer, Integer> damagesByGroup = new ConcurrentHashMap<>();

    /** Empty also for {@code default}. The replica may be closed at any time. */
    public Optional<KvReplica> get(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    public Map<String, KvReplica> all() {
        return Collections.unmodifiableMap(byName);
    }

    public void add(String name, KvReplica replica) {
        byName.put(name, replica);
    }

    public void remove(String name, KvReplica replica) {
        byName.remove(name, replica);
    }

    /** Counts a replica that has stopped, or could not start, because it is damaged or diverged. */
    public void countDamage(int group) {
        damagesByGroup.merge(group, 1, Integer::sum);
    }

    /** Since the node's start; a repair does not reset it. */
    public int damages(int group) {
        return damagesByGroup.getOrDefault(group, 0);
    }
}
