/** A deterministic Lua 5.1 interpreter with limits on steps, memory and depth. */
// The modules that it exports to are compiled later.
@SuppressWarnings("module")
module io.quorate.kv.lua {
    requires static transitive org.jspecify;

    exports io.quorate.kv.lua.compiler to
            io.quorate.kv.resp;
    exports io.quorate.kv.lua.library to
            io.quorate.kv.resp;
    exports io.quorate.kv.lua.value to
            io.quorate.kv.resp;
    exports io.quorate.kv.lua.vm to
            io.quorate.kv.resp;
}
