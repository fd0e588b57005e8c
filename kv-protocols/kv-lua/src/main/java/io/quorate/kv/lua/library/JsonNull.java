package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaObject;

/** The value {@code cjson.null}, which stands for JSON's null, since a table cannot hold nil. */
final class JsonNull extends LuaObject {

    static final JsonNull VALUE = new JsonNull();

    private JsonNull() {
        super("cjson.null");
    }

    @Override
    public String typeName() {
        return "userdata";
    }

    @Override
    protected void count(Census census) {}

    @Override
    public String toString() {
        return "userdata: (nil)";
    }
}
