package io.quorate.kv.lua.value;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A value with an identity: a table, a function, a coroutine or a userdata. */
public abstract class LuaObject {

    /**
     * Stands in for the object's address in {@code tostring} and as its hash code, since a real
     * address would differ between replicas.
     */
    private final int id;

    private final boolean isShared;

    /** The number of the last census that counted this object. */
    int census;

    /** An object that belongs to one run. */
    protected LuaObject(Budget budget, long bytes) {
        budget.allocate(bytes);
        this.id = budget.nextId();
        this.isShared = false;
    }

    /** An immutable object that all runs share. No run is charged for it. */
    protected LuaObject(String name) {
        this.id = name.hashCode() | Integer.MIN_VALUE;
        this.isShared = true;
    }

    /** What Lua's {@code type} returns. */
    public abstract String typeName();

    /** Reports this object's size, and the values that it refers to. */
    protected abstract void count(Census census);

    final boolean isShared() {
        return isShared;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public final int hashCode() {
        return id;
    }

    @Override
    public String toString() {
        return typeName() + ": 0x" + HexFormat.of().toHexDigits(id);
    }
}
