package io.quorate.runtime.admission;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.ToLongFunction;

/**
 * A queue in which callers take turns, and the one with the most items loses its newest first. The items of one caller
 * keep their order. Not thread-safe.
 *
 * @param <T> an item, which equals only itself
 */
final class FairQueue<T> {

    private final ToLongFunction<T> callerOf;

    /** The callers that have items, in the order of their turns. */
    private final SequencedMap<Long, Deque<T>> byCaller = new LinkedHashMap<>();

    private final SequencedSet<T> byArrival = new LinkedHashSet<>();

    /** The items that the first caller has had in its present turn. */
    private int taken;

    FairQueue(ToLongFunction<T> callerOf) {
        this.callerOf = callerOf;
    }

    boolean isEmpty() {
        return byArrival.isEmpty();
    }

    int size() {
        return byArrival.size();
    }

    int callers() {
        return byCaller.size();
    }

    int sizeOf(long caller) {
        Deque<T> items = byCaller.get(caller);
        return items == null ? 0 : items.size();
    }

    /** One caller's equal part of so many items, and at least one. */
    int shareOf(int items) {
        return Math.max(1, items / Math.max(1, byCaller.size()));
    }

    void add(T item) {
        byCaller.computeIfAbsent(callerOf.applyAsLong(item), _ -> new ArrayDeque<>())
                .addLast(item);
        byArrival.add(item);
    }

    T oldest() {
        return byArrival.getFirst();
    }

    T removeOldest() {
        T item = byArrival.getFirst();
        return forget(itemsBeside(item).removeFirst());
    }

    /** Removes the first item of the caller whose turn it is. A turn lasts for so many items. */
    T removeNext(int turnLength) {
        Long caller = byCaller.sequencedKeySet().getFirst();
        Deque<T> items = byCaller.sequencedValues().getFirst();
        T item = items.removeFirst();
        if (++taken >= turnLength || items.isEmpty()) {
            taken = 0;
            byCaller.putLast(caller, items);
        }
        return forget(item);
    }

    /**
     * Removes up to so many items, each the newest of the caller who has the most.
     *
     * @param lastOnesMax how many callers may keep their last item instead
     */
    List<T> removeExcess(int count, int lastOnesMax) {
        PriorityQueue<Deque<T>> longest = new PriorityQueue<>(Comparator.comparingInt(items -> -items.size()));
        longest.addAll(byCaller.values());
        List<T> removed = new ArrayList<>();
        while (removed.size() < count && (longest.element().size() > 1 || size() > lastOnesMax)) {
            Deque<T> items = longest.remove();
            removed.add(forget(items.removeLast()));
            longest.add(items);
        }
        return removed;
    }

    private Deque<T> itemsBeside(T item) {
        return Objects.requireNonNull(byCaller.get(callerOf.applyAsLong(item)));
    }

    private T forget(T removed) {
        byArrival.remove(removed);
        if (itemsBeside(removed).isEmpty()) {
            byCaller.remove(callerOf.applyAsLong(removed));
        }
        return removed;
    }
}
