package io.quorate.kv.lua.value;

/** Lua's {@code nil}. */
public enum Nil {
    NIL
}
