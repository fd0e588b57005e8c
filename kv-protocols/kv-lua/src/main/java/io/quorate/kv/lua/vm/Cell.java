package io.quorate.kv.lua.vm;

import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaObject;
import io.quorate.kv.lua.value.ScriptBudget;

/**
 * An upvalue: a local variable that a closure has captured. The cell takes the variable's place on the stack, and lives
 * on in the closure after the variable's scope has ended.
 */
final class Cell extends LuaObject {

    private static final int BYTES = 24 + Census.VALUE_BYTES;

    Object value;

    Cell(Object value, ScriptBudget budget) {
        super(budget, BYTES);
        this.value = value;
    }

    @Override
    public String typeName() {
        return "upvalue";
    }

    @Override
    protected void count(Census census) {
        census.addBytes(BYTES);
        census.add(value);
    }
}
