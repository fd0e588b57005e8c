package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.vm.Builtin;
import java.util.LinkedHashMap;
import java.util.Map;

/** Collects the entries of a shared, read-only table. */
public final class Library {

    private final String name;
    private final Map<String, Object> entries = new LinkedHashMap<>();

    public Library(String name) {
        this.name = name;
    }

    /** Adds or replaces a function. */
    public Library function(String key, Builtin.Body body) {
        return value(key, new Builtin(name + "." + key, body));
    }

    /** Adds or replaces an immutable value. */
    public Library value(String key, Object value) {
        entries.put(key, value);
        return this;
    }

    public LuaTable build() {
        return new LuaTable(name, entries, null);
    }

    /** Builds the table, so that reading a missing key calls the given function. */
    public LuaTable build(Builtin.Body missingKey) {
        return new LuaTable(
                name,
                entries,
                new Library(name + ".metatable").function("__index", missingKey).build());
    }
}
