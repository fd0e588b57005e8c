package io.quorate.kv.lua.library;

import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Call;
import java.util.Arrays;

/** The table {@code string}. Only ASCII letters count as letters. */
final class StringLibrary {

    private StringLibrary() {}

    static LuaTable create() {
        return new Library("string")
                .function("byte", StringLibrary::bytes)
                .function("char", StringLibrary::characters)
                .function("dump", StringLibrary::dump)
                .function("find", PatternFunctions::find)
                .function("format", StringFormat::format)
                .function("gfind", PatternFunctions::iterate)
                .function("gmatch", PatternFunctions::iterate)
                .function("gsub", PatternFunctions::substitute)
                .function("len", call -> (double) call.string(1).length())
                .function("lower", call -> switchCase(call, 'A', 'Z'))
                .function("match", PatternFunctions::match)
                .function("rep", StringLibrary::repeat)
                .function("reverse", StringLibrary::reverse)
                .function("sub", StringLibrary::substring)
                .function("upper", call -> switchCase(call, 'a', 'z'))
                .build();
    }

    /** Resolves a 1-based position. A negative position counts from the end; the result 0 means before the start. */
    static long position(long given, String text) {
        return Math.max(0, given < 0 ? given + text.length() + 1 : given);
    }

    private static Object substring(Call call) {
        String text = call.string(1);
        long first = Math.max(1, position(call.whole(2), text));
        long last = Math.min(text.length(), position(call.whole(3, -1), text));
        return first > last ? "" : call.budget().substring(text, (int) first - 1, (int) last);
    }

    private static Object bytes(Call call) {
        String text = call.string(1);
        long given = position(call.whole(2, 1), text);
        long first = Math.max(1, given);
        long last = Math.min(text.length(), position(call.whole(3, given), text));
        if (first > last) {
            return Values.NONE;
        } else if (!call.hasRoomFor(last - first + 1)) {
            throw LuaError.inLibrary("stack overflow (string slice too long)");
        }
        Object[] codes = new Object[(int) (last - first + 1)];
        call.budget().step(2L * codes.length);
        Arrays.setAll(codes, i -> (double) text.charAt((int) first - 1 + i));
        return codes;
    }

    private static Object characters(Call call) {
        Buffer result = new Buffer(call.budget());
        for (int i = 1; i <= call.count(); i++) {
            int code = call.integer(i);
            if (code < 0 || code > 255) {
                throw call.badArgument(i, "invalid value");
            }
            result.addByte(code);
        }
        return result.build();
    }

    private static Object switchCase(Call call, char first, char last) {
        String text = call.string(1);
        Buffer result = new Buffer(call.budget());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            result.addByte(c >= first && c <= last ? c ^ 0x20 : c);
        }
        return result.build();
    }

    private static Object repeat(Call call) {
        String text = call.string(1);
        int times = call.integer(2);
        if (times <= 0 || text.isEmpty()) {
            return "";
        } else if (times == 1) {
            return text;
        }
        call.budget().allocateString((long) text.length() * times);
        return text.repeat(times);
    }

    private static Object reverse(Call call) {
        String text = call.string(1);
        Buffer result = new Buffer(call.budget());
        for (int i = text.length() - 1; i >= 0; i--) {
            result.addByte(text.charAt(i));
        }
        return result.build();
    }

    /**
     * {@code string.dump} always fails, since {@code loadstring} accepts only source text and could not load the
     * result.
     */
    private static Object dump(Call call) {
        call.function(1);
        throw LuaError.inLibrary("unable to dump given function");
    }
}
