package io.quorate.runtime.storage.wal;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The logs of all groups in a {@code WalStorage}, open or not, by number. A destroyed log stays until the segments with
 * its records are removed. Thread-safe.
 */
public final class GroupLogs {

    private final SortedMap<Integer, GroupLog> logs;
    private final Set<Integer> destroyed = new TreeSet<>();

    /** All logs at one moment, and the numbers of the destroyed ones among them. */
    record Listing(List<GroupLog> logs, Set<Integer> destroyed) {
        boolean isDestroyed(GroupLog log) {
            return destroyed.contains(log.group());
        }
    }

    public GroupLogs(SortedMap<Integer, GroupLog> recovered) {
        this.logs = recovered;
    }

    public synchronized GroupLog getOrCreate(int group) {
        return logs.computeIfAbsent(group, key -> new GroupLog(key, 1));
    }

    public synchronized Optional<GroupLog> find(int group) {
        return Optional.ofNullable(logs.get(group));
    }

    public synchronized SortedSet<Integer> numbers() {
        return new TreeSet<>(logs.keySet());
    }

    synchronized Listing list() {
        return new Listing(List.copyOf(logs.values()), Set.copyOf(destroyed));
    }

    /** Marks a log as destroyed and returns it, if it exists. */
    public synchronized Optional<GroupLog> destroy(int group) {
        Optional<GroupLog> log = find(group);
        if (log.isPresent()) {
            destroyed.add(group);
        }
        return log;
    }

    /** Drops a destroyed log, of which no segment holds a record any more. */
    synchronized void drop(int group) {
        logs.remove(group);
        destroyed.remove(group);
    }
}
