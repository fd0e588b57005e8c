package io.quorate.kv.lua.value;

import static io.quorate.kv.lua.value.Nil.NIL;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a table that are not in its array, in the order of insertion.
 *
 * <p>A removed entry keeps its slot, with the value nil, so that a traversal can continue from it. Such entries are
 * dropped when the arrays are full.
 */
final class HashPart {

    /** Up to this many entries are searched linearly, without an index. */
    private static final int UNINDEXED_MAX = 8;

    private static final int OWN_BYTES = 64;
    private static final int INDEX_ENTRY_BYTES = 56;
    private static final int INDEX_STEPS = 8;

    private Object[] keys = Values.NONE;
    private Object[] values = Values.NONE;
    private int used;

    /** All entries before this index have been removed. */
    private int firstLive;

    private @Nullable Index index;

    /**
     * Maps each key to its index in the arrays. A script can choose strings and numbers with any hash, so each of them
     * has a separate map: a {@link HashMap} handles collisions efficiently only among keys of one comparable class.
     */
    private record Index(Map<Object, Integer> strings, Map<Object, Integer> numbers, Map<Object, Integer> others) {
        Index() {
            this(new HashMap<>(), new HashMap<>(), new HashMap<>());
        }

        Map<Object, Integer> of(Object key) {
            return key instanceof String ? strings : key instanceof Double ? numbers : others;
        }
    }

    /** A copy that shares the keys, but has its own values. No key may be added to either table afterwards. */
    HashPart copyWithSameKeys() {
        HashPart copy = new HashPart();
        copy.keys = keys;
        copy.values = values.clone();
        copy.used = used;
        copy.index = index;
        return copy;
    }

    /** The index of a key, or -1 if it is absent. */
    int find(Object key) {
        if (index != null) {
            return index.of(key).getOrDefault(key, -1);
        }
        int hash = key.hashCode();
        for (int place = 0; place < used; place++) {
            if (keys[place].hashCode() == hash && keys[place].equals(key)) {
                return place;
            }
        }
        return -1;
    }

    int find(Object key, ScriptBudget budget) {
        budget.step(index == null ? 1 : INDEX_STEPS);
        if (key instanceof String text) {
            budget.stepOver(text.length());
        }
        return find(key);
    }

    Object key(int place) {
        return keys[place];
    }

    /** The value at an index, or nil if the index is -1. */
    Object value(int place) {
        return place < 0 ? NIL : values[place];
    }

    void replace(int place, Object value) {
        values[place] = value;
        firstLive = Math.min(firstLive, place);
    }

    void add(Object key, Object value, ScriptBudget budget) {
        if (used == keys.length) {
            rebuild(budget);
        }
        keys[used] = key;
        values[used] = value;
        if (index != null) {
            index.of(key).put(key, used);
        }
        used++;
    }

    /** The first index at or after {@code from} whose entry has not been removed, or -1. */
    int nextLive(int from, ScriptBudget budget) {
        int start = Math.max(from, firstLive);
        int place = start;
        while (place < used && values[place] == NIL) {
            place++;
        }
        budget.step(place - start);
        if (start == firstLive && place > start) {
            firstLive = place;
        }
        return place < used ? place : -1;
    }

    /** Drops the removed entries, and sets the capacity to twice the remaining ones, so that rebuilding is rare. */
    private void rebuild(ScriptBudget budget) {
        int live = 0;
        for (int place = 0; place < used; place++) {
            live += values[place] == NIL ? 0 : 1;
        }
        int capacity = Math.max(4, 2 * live);
        budget.allocate(2L * Census.VALUE_BYTES * capacity + overheadBytes(capacity));
        Object[] oldKeys = keys;
        Object[] oldValues = values;
        int oldUsed = used;
        keys = new Object[capacity];
        values = new Object[capacity];
        index = capacity > UNINDEXED_MAX ? new Index() : null;
        used = 0;
        firstLive = 0;
        for (int place = 0; place < oldUsed; place++) {
            if (oldValues[place] != NIL) {
                budget.stepOver(oldKeys[place] instanceof String text ? text.length() : 0);
                add(oldKeys[place], oldValues[place], budget);
            }
        }
    }

    private static long overheadBytes(int capacity) {
        return OWN_BYTES + (capacity > UNINDEXED_MAX ? (long) INDEX_ENTRY_BYTES * capacity : 0);
    }

    void count(Census census) {
        census.addBytes(overheadBytes(keys.length));
        census.addArray(keys, used);
        census.addArray(values, used);
    }
}
