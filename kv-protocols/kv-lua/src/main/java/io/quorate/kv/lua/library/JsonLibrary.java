package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.vm.Builtin;
import io.quorate.kv.lua.vm.Call;
import java.util.List;
import java.util.function.BiFunction;

/** The table {@code cjson}. */
final class JsonLibrary {

    private static final String VERSION = "2.1.0";

    private record Entry(String name, BiFunction<JsonSettings, Call, Object> body) {}

    private static final List<Entry> FUNCTIONS = List.of(
            new Entry("encode", JsonLibrary::encode),
            new Entry("decode", JsonLibrary::decode),
            new Entry("encode_sparse_array", JsonSettings::encodeSparseArray),
            new Entry("encode_max_depth", JsonSettings::encodeMaxDepth),
            new Entry("decode_max_depth", JsonSettings::decodeMaxDepth),
            new Entry("encode_number_precision", JsonSettings::encodeNumberPrecision),
            new Entry("encode_keep_buffer", JsonSettings::encodeKeepBuffer),
            new Entry("encode_invalid_numbers", JsonSettings::encodeInvalidNumbers),
            new Entry("decode_invalid_numbers", JsonSettings::decodeInvalidNumbers),
            new Entry("new", (settings, call) -> withOwnSettings(call.budget())));

    private JsonLibrary() {}

    static LuaTable create() {
        Library library = new Library("cjson");
        for (Entry entry : FUNCTIONS) {
            library.function(
                    entry.name(), call -> entry.body().apply(call.machine().attached(JsonSettings.class), call));
        }
        return library.value("null", JsonNull.VALUE)
                .value("_NAME", "cjson")
                .value("_VERSION", VERSION)
                .build();
    }

    private static LuaTable withOwnSettings(ScriptBudget budget) {
        JsonSettings settings = new JsonSettings();
        LuaTable table = new LuaTable(budget);
        for (Entry entry : FUNCTIONS) {
            table.put(
                    entry.name(),
                    new Builtin(budget, List.of(), call -> entry.body().apply(settings, call)),
                    budget);
        }
        table.put("null", JsonNull.VALUE, budget);
        table.put("_NAME", "cjson", budget);
        table.put("_VERSION", VERSION, budget);
        return table;
    }

    private static Object encode(JsonSettings settings, Call call) {
        checkOneArgument(call);
        return new JsonEncoder(settings, call.machine()).encode(call.get(1));
    }

    private static Object decode(JsonSettings settings, Call call) {
        checkOneArgument(call);
        return new JsonDecoder(settings, call.string(1), call.budget()).decode();
    }

    private static void checkOneArgument(Call call) {
        if (call.count() != 1) {
            throw call.badArgument(1, "expected 1 argument");
        }
    }
}
