package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DatabaseKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** The wait queues ({@link Line}s) of all keys on which clients are blocked. */
final class Lines {

    private final Map<DatabaseKey, Map<Object, Line>> byPlace = new HashMap<>();

    /**
     * Appends a waiter to the wait queue of each of its keys. A waiter that consumes nothing (XREAD) does not compete
     * with other waiters, so it gets a queue of its own for each key.
     */
    void join(Waiter waiter) {
        Object name = waiter.request.competition().map(Object.class::cast).orElse(waiter);
        for (Bytes key : waiter.request.keys()) {
            Line line = byPlace.computeIfAbsent(new DatabaseKey(waiter.database, key), absent -> new LinkedHashMap<>())
                    .computeIfAbsent(name, absent -> new Line(key, name));
            if (line.waiters().add(waiter)) {
                waiter.lines.add(line);
            }
        }
    }

    void leave(Waiter waiter) {
        for (Line line : waiter.lines) {
            line.waiters().remove(waiter);
            if (line.waiters().isEmpty()) {
                byPlace.computeIfPresent(new DatabaseKey(waiter.database, line.key()), (place, lines) -> {
                    lines.remove(line.name());
                    return lines.isEmpty() ? null : lines;
                });
            }
        }
    }

    List<Line> ofKey(int database, Bytes key) {
        return List.copyOf(
                byPlace.getOrDefault(new DatabaseKey(database, key), Map.of()).values());
    }

    List<Line> ofDatabases(IntPredicate chosen) {
        return byPlace.entrySet().stream()
                .filter(entry -> chosen.test(entry.getKey().database()))
                .flatMap(entry -> entry.getValue().values().stream())
                .toList();
    }
}
