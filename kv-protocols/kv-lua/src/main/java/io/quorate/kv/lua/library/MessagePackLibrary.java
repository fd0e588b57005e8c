package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.vm.Call;
import java.util.ArrayList;
import java.util.List;

/** The table {@code cmsgpack}. */
final class MessagePackLibrary {

    private MessagePackLibrary() {}

    static LuaTable create() {
        return new Library("cmsgpack")
                .function("pack", MessagePackLibrary::pack)
                .function("unpack", call -> unpack(call, 0, 0))
                .function("unpack_one", call -> unpack(call, 1, call.integer(2, 0)))
                .function("unpack_limit", call -> unpack(call, call.integer(2), call.integer(3, 0)))
                .value("_NAME", "cmsgpack")
                .value("_VERSION", "lua-cmsgpack 0.4.0")
                .build();
    }

    private static Object pack(Call call) {
        if (call.count() == 0) {
            throw call.badArgument(0, "MessagePack pack needs input.");
        }
        return new MessagePackEncoder(call.budget()).encode(call.from(1));
    }

    /**
     * Decodes values. If a limit or an offset is given, the first result is the offset at which to continue, which is
     * -1 at the end of the input.
     */
    private static Object unpack(Call call, int limit, int offset) {
        String data = call.string(1);
        if (offset < 0 || limit < 0) {
            throw LuaError.inLibrary(
                    "Invalid request to unpack with offset of " + offset + " and limit of " + data.length() + ".");
        } else if (offset > data.length()) {
            throw LuaError.inLibrary("Start offset " + offset + " greater than input length " + data.length() + ".");
        }
        boolean takesAll = limit == 0 && offset == 0;
        MessagePackDecoder decoder = new MessagePackDecoder(data, offset, call.budget());
        List<Object> values = new ArrayList<>();
        while (decoder.offset() < data.length() && (takesAll || values.size() < limit)) {
            if (!call.hasRoomFor(values.size() + 1L)) {
                throw LuaError.inLibrary(
                        "stack overflow (too many return values at once; use unpack_one or unpack_limit instead.)");
            }
            values.add(decoder.read());
        }
        if (!takesAll) {
            values.add(0, decoder.offset() == data.length() ? -1.0 : (double) decoder.offset());
        }
        return values.toArray();
    }
}
