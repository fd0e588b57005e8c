package io.quorate.kv.lua.vm;

import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaObject;
import io.quorate.kv.lua.value.ScriptBudget;

/** A function that is written in Lua, with its upvalues. */
final class Closure extends LuaObject {

    private static final int OWN_BYTES = 56;

    final Prototype prototype;
    final Cell[] upvalues;

    Closure(Prototype prototype, Cell[] upvalues, ScriptBudget budget) {
        super(budget, OWN_BYTES + (long) Long.BYTES * upvalues.length);
        this.prototype = prototype;
        this.upvalues = upvalues;
    }

    @Override
    public String typeName() {
        return "function";
    }

    @Override
    protected void count(Census census) {
        census.addBytes(OWN_BYTES + (long) Long.BYTES * upvalues.length);
        census.addOnce(prototype.source(), prototype.source().bytes());
        for (Cell upvalue : upvalues) {
            census.add(upvalue);
        }
    }
}
