package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.vm.LuaFix;
import io.quorate.kv.lua.vm.Machine;
import java.util.Set;
import java.util.function.LongSupplier;

/** Assembles the standard libraries, and creates machines that use them. */
public final class StandardLibraries {

    private static final LuaTable STRING = StringLibrary.create();
    private static final LuaTable STRING_METATABLE =
            new Library("string.metatable").value("__index", STRING).build();

    private StandardLibraries() {}

    /** The global variables, to which a host may add its own. */
    public static Library globals() {
        return BaseLibrary.create()
                .value("coroutine", CoroutineLibrary.create())
                .value("string", STRING)
                .value("table", TableLibrary.create())
                .value("math", MathLibrary.create())
                .value("bit", BitLibrary.create())
                .value("struct", StructLibrary.create())
                .value("cjson", JsonLibrary.create())
                .value("cmsgpack", MessagePackLibrary.create());
    }

    /**
     * Begins a run.
     *
     * @param globals a table that was built from {@link #globals}
     * @param seed supplies the seed if the script calls {@code math.random} without having set one
     */
    public static Machine start(LuaTable globals, ScriptBudget budget, LongSupplier seed, Set<LuaFix> fixes) {
        Machine machine = new Machine(globals, STRING_METATABLE, budget, fixes);
        machine.attach(RandomNumbers.class, new RandomNumbers(seed));
        machine.attach(JsonSettings.class, new JsonSettings());
        return machine;
    }
}
