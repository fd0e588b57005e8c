package io.quorate.kv.lua.value;

import static io.quorate.kv.lua.value.Nil.NIL;

import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A table. A traversal visits the keys 1 to n of its array first, and then the other keys in the order of insertion.
 * The array may have holes, and the key n + 1 is never in the hash part.
 */
public final class LuaTable extends LuaObject {

    private static final int OWN_BYTES = 64;
    private static final Double ZERO = 0.0;

    private Object[] array = Values.NONE;
    private int size;

    /** All elements of the array before this index are nil. */
    private int firstLive;

    private @Nullable HashPart hash;
    private @Nullable LuaTable metatable;
    private boolean isReadOnly;

    public LuaTable(ScriptBudget budget) {
        super(budget, OWN_BYTES);
    }

    /** Creates a read-only table that all runs of scripts share. Its values must be immutable too. */
    public LuaTable(String name, Map<String, Object> entries, @Nullable LuaTable metatable) {
        super(name);
        ScriptBudget unlimited = new ScriptBudget(steps -> {}, Long.MAX_VALUE);
        entries.forEach((key, value) -> put(key, value, unlimited));
        this.metatable = metatable;
        this.isReadOnly = true;
    }

    /**
     * A read-only copy of a shared table for one run of a script. That run may replace the values of existing keys with
     * {@link #bind}.
     */
    public LuaTable copyForRun(ScriptBudget budget) {
        LuaTable copy = new LuaTable(budget);
        copy.hash = hash == null ? null : hash.copyWithSameKeys();
        copy.metatable = metatable;
        copy.isReadOnly = true;
        return copy;
    }

    /** Replaces the value of an existing key in a {@linkplain #copyForRun copy}. */
    public void bind(String key, Object value) {
        if (isShared() || hash == null || hash.find(key) < 0) {
            throw new IllegalArgumentException(key + " is not a key of this run's table");
        }
        hash.replace(hash.find(key), value);
    }

    public @Nullable LuaTable metatable() {
        return metatable;
    }

    public void setMetatable(@Nullable LuaTable metatable) {
        checkWritable();
        this.metatable = metatable;
    }

    /**
     * The value for a string key, without charging the budget. Use it only for short names that are constants in the
     * Java code.
     */
    public Object field(String name) {
        return hash == null ? NIL : hash.value(hash.find(name));
    }

    public Object get(int key, ScriptBudget budget) {
        return key >= 1 && key <= size ? array[key - 1] : getHashed((double) key, budget);
    }

    public Object get(Object key, ScriptBudget budget) {
        int index = arrayKey(key);
        return index >= 1 && index <= size ? array[index - 1] : getHashed(key, budget);
    }

    private Object getHashed(Object key, ScriptBudget budget) {
        return hash == null ? NIL : hash.value(hash.find(normalized(key), budget));
    }

    public void put(int key, Object value, ScriptBudget budget) {
        if (key >= 1 && key <= size) {
            checkWritable();
            array[key - 1] = value;
            firstLive = Math.min(firstLive, key - 1);
        } else {
            put(Double.valueOf(key), value, budget);
        }
    }

    public void put(Object key, Object value, ScriptBudget budget) {
        checkWritable();
        int index = arrayKey(key);
        if (index >= 1 && index <= size) {
            put(index, value, budget);
        } else if (index == size + 1 && value != NIL) {
            append(value, budget);
            moveFollowingKeys(budget);
        } else {
            putHashed(normalized(key), value, budget);
        }
    }

    /**
     * Stores a constructor's values under consecutive keys. Unlike {@link #put}, it makes room for nil too, so that the
     * length of {@code {1, nil, 3}} is 3.
     */
    public void putList(int firstKey, Object[] values, int from, int to, ScriptBudget budget) {
        reserve(firstKey - 1 + to - from, budget);
        for (int i = from; i < to; i++) {
            int key = firstKey + i - from;
            if (key == size + 1) {
                removeHashed(key, budget);
                append(values[i], budget);
            } else {
                put(key, values[i], budget);
            }
        }
        moveFollowingKeys(budget);
    }

    private void putHashed(Object key, Object value, ScriptBudget budget) {
        if (key == NIL) {
            throw LuaError.inOperator("table index is nil");
        } else if (key instanceof Double number && number.isNaN()) {
            throw LuaError.inOperator("table index is NaN");
        }
        if (hash == null) {
            if (value == NIL) {
                return;
            }
            hash = new HashPart();
        }
        int place = hash.find(key, budget);
        if (place >= 0) {
            hash.replace(place, value);
        } else if (value != NIL) {
            hash.add(key, value, budget);
        }
    }

    private void append(Object value, ScriptBudget budget) {
        reserve(size + 1, budget);
        array[size++] = value;
    }

    private void reserve(int needed, ScriptBudget budget) {
        if (needed > array.length) {
            int capacity = Math.max(needed, Math.max(4, 2 * array.length));
            budget.allocate((long) Census.VALUE_BYTES * (capacity - array.length));
            array = Arrays.copyOf(array, capacity);
        }
    }

    private void moveFollowingKeys(ScriptBudget budget) {
        while (hash != null) {
            Object value = removeHashed(size + 1, budget);
            if (value == NIL) {
                return;
            }
            append(value, budget);
        }
    }

    private Object removeHashed(int key, ScriptBudget budget) {
        if (hash == null) {
            return NIL;
        }
        int place = hash.find((double) key, budget);
        Object value = hash.value(place);
        if (place >= 0) {
            hash.replace(place, NIL);
        }
        return value;
    }

    /** The result of Lua's {@code #} operator: a key n such that n has a value (or is 0), and n + 1 has none. */
    public int length() {
        if (size == 0 || array[size - 1] != NIL) {
            return size;
        }
        int present = 0;
        int absent = size;
        while (absent - present > 1) {
            int middle = (present + absent) >>> 1;
            if (array[middle - 1] == NIL) {
                absent = middle;
            } else {
                present = middle;
            }
        }
        return present;
    }

    /** The first traversal position at or after {@code from} that has an entry, or -1. Positions start at 0. */
    public int nextPosition(int from, ScriptBudget budget) {
        int start = Math.max(from, firstLive);
        int position = start;
        while (position < size && array[position] == NIL) {
            position++;
        }
        budget.step(2L + position - start);
        if (start == firstLive && position > start) {
            firstLive = position;
        }
        if (position < size) {
            return position;
        }
        int place = hash == null ? -1 : hash.nextLive(position - size, budget);
        return place < 0 ? -1 : size + place;
    }

    /** The position at which a traversal continues after a key; 0 if the key is nil. */
    public int positionAfter(Object key, ScriptBudget budget) {
        int index = arrayKey(key);
        if (key == NIL || (index >= 1 && index <= size)) {
            return index;
        }
        int place = hash == null ? -1 : hash.find(normalized(key), budget);
        if (place < 0) {
            throw LuaError.inOperator("invalid key to 'next'");
        }
        return size + place + 1;
    }

    public Object keyAt(int position) {
        return hash == null || position < size ? position + 1.0 : hash.key(position - size);
    }

    public Object valueAt(int position) {
        return hash == null || position < size ? array[position] : hash.value(position - size);
    }

    private void checkWritable() {
        if (isReadOnly) {
            throw LuaError.inOperator("Attempt to modify a readonly table");
        }
    }

    /** The key as an int if it is a whole number, otherwise 0. */
    private static int arrayKey(Object key) {
        if (key instanceof Double number) {
            int whole = number.intValue();
            return whole == number ? whole : 0;
        }
        return 0;
    }

    /** Maps -0 to 0, since both are the same key in Lua. */
    private static Object normalized(Object key) {
        return key instanceof Double number && number == 0 ? ZERO : key;
    }

    @Override
    public String typeName() {
        return "table";
    }

    @Override
    protected void count(Census census) {
        census.addBytes(OWN_BYTES);
        census.addArray(array, size);
        if (hash != null) {
            hash.count(census);
        }
        if (metatable != null) {
            census.add(metatable);
        }
    }
}
