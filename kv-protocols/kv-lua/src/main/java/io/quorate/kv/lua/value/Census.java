package io.quorate.kv.lua.value;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * Adds up the memory that a script can still reach, like the mark phase of a garbage collector. It uses no recursion.
 */
public final class Census {

    /** The size of one slot for a value, including a boxed number. */
    public static final int VALUE_BYTES = 32;

    /**
     * A string of at least this length is counted only once. A shorter one is counted for each reference, which is
     * cheaper than tracking it.
     */
    private static final int REMEMBERED_LENGTH_MIN = 128;

    private static final int VALUE_STEPS = 4;

    private final int number;
    private final Deque<LuaObject> uncounted = new ArrayDeque<>();
    private final Set<Object> remembered = Collections.newSetFromMap(new IdentityHashMap<>());
    private long bytes;
    private long steps;

    Census(int number) {
        this.number = number;
    }

    public void addBytes(long more) {
        bytes += more;
    }

    /** Counts an immutable object of this size, unless this census has counted it already. */
    public void addOnce(Object thing, long size) {
        steps += 4 * VALUE_STEPS;
        if (remembered.add(thing)) {
            bytes += size;
        }
    }

    /** Counts a value, and all that it refers to. */
    public void add(Object value) {
        steps += VALUE_STEPS;
        if (value instanceof String text) {
            if (text.length() < REMEMBERED_LENGTH_MIN) {
                bytes += ScriptBudget.stringBytes(text.length());
            } else {
                addOnce(text, ScriptBudget.stringBytes(text.length()));
            }
        } else if (value instanceof LuaObject object && !object.isShared() && object.census != number) {
            object.census = number;
            uncounted.push(object);
        }
    }

    /** Counts an array's full capacity, and the values in its first {@code used} elements. */
    public void addArray(Object[] values, int used) {
        bytes += (long) VALUE_BYTES * values.length;
        steps += values.length - used;
        for (int i = 0; i < used; i++) {
            add(values[i]);
        }
    }

    long finish() {
        while (!uncounted.isEmpty()) {
            uncounted.pop().count(this);
        }
        return bytes;
    }

    long steps() {
        return steps;
    }
}
