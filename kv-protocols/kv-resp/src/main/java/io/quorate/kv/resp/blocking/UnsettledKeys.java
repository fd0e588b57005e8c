package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.Unit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The keys for which the stored tickets are not those of this node's waiters. Thread-safe. */
final class UnsettledKeys {

    private final int keyBytesMax;
    private final Map<Bytes, Integer> counts = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<Boolean>> changes = new ConcurrentHashMap<>();
    private final AtomicLong lastChange = new AtomicLong();

    UnsettledKeys(int keyBytesMax) {
        this.keyBytesMax = keyBytesMax;
    }

    void add(List<Bytes> keys) {
        keys.forEach(key -> counts.merge(key, 1, Integer::sum));
    }

    void remove(List<Bytes> keys) {
        keys.forEach(key -> counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1));
    }

    /** Adds the keys of a ticket that is being written, and returns what to run when it is. */
    Runnable beginChange(List<Bytes> keys) {
        CompletableFuture<Boolean> change = new CompletableFuture<>();
        long number = lastChange.incrementAndGet();
        changes.put(number, change);
        add(keys);
        return () -> {
            remove(keys);
            changes.remove(number);
            change.complete(true);
        };
    }

    /** Completes once the changes that have begun so far have ended. */
    CompletableFuture<?> whenChanged() {
        return CompletableFuture.allOf(changes.values().toArray(CompletableFuture<?>[]::new));
    }

    /** Whether any argument of these commands is such a key, in whatever database. */
    boolean isNamedIn(List<Unit.Step> steps) {
        return !counts.isEmpty()
                && steps.stream()
                        .flatMap(step -> step.request().from(1).stream())
                        .anyMatch(argument -> argument.size() <= keyBytesMax && counts.containsKey(argument));
    }
}
