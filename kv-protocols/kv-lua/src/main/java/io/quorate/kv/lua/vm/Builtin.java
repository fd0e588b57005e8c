package io.quorate.kv.lua.vm;

import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaObject;
import io.quorate.kv.lua.value.ScriptBudget;
import java.util.List;

/** A function that is written in Java. */
public final class Builtin extends LuaObject {

    private static final int OWN_BYTES = 256;

    /** The code of a function. It charges the budget for all work that is not constant. */
    @FunctionalInterface
    public interface Body {
        /** Returns one value, or an {@code Object[]} with any number of values. */
        Object run(Call call);
    }

    final Body body;
    private final List<Object> retained;

    /** Creates a function without state, which all runs of scripts share. */
    public Builtin(String name, Body body) {
        super(name);
        this.body = body;
        this.retained = List.of();
    }

    /**
     * Creates a function that belongs to one run of a script, and is charged to its budget.
     *
     * @param retained the Lua values that the body refers to, so that their memory is counted
     */
    public Builtin(ScriptBudget budget, List<Object> retained, Body body) {
        super(budget, OWN_BYTES);
        this.body = body;
        this.retained = retained;
    }

    @Override
    public String typeName() {
        return "function";
    }

    @Override
    protected void count(Census census) {
        census.addBytes(OWN_BYTES);
        retained.forEach(census::add);
    }
}
