package io.quorate.kv.lua.value;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A value with an identity: a table, a function, a coroutine or a userdata. */
public abstract class LuaObject {

    /**
     * Stands in for the object's address in {@code tostring} and as its hash code, since a real address would differ
     * between replicas.
     */
    private final int id;

    private final boolean isShared;

    /** The number of the last {@link Census} (a count of the reachable memory) that counted this object. */
    int census;

    /** Creates an object that belongs to one run of a script, and charges that run for it. */
    protected LuaObject(ScriptBudget budget, long bytes) {
        budget.allocate(bytes);
        this.id = budget.nextId();
        this.isShared = false;
    }

    /** Creates an immutable object that all runs of scripts share. No run is charged for it. */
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
