package io.quorate.kv.lua.library;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.NumberParser;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Builtin;
import io.quorate.kv.lua.vm.Call;
import io.quorate.kv.lua.vm.Outcome;
import java.util.Arrays;

/** The global functions. */
final class BaseLibrary {

    /**
     * The most calls of an {@code xpcall} handler. If the handler itself fails, it is called again with the new error.
     */
    private static final int HANDLER_CALLS_MAX = 200;

    private static final Builtin NEXT = new Builtin("next", BaseLibrary::next);
    private static final Builtin NEXT_ELEMENT = new Builtin("ipairs.next", BaseLibrary::nextElement);

    private static final Builtin READ_PIECE = new Builtin("load.read", BaseLibrary::readPiece);

    private BaseLibrary() {}

    static Library create() {
        return new Library("_G")
                .value("_G", false)
                .value("_VERSION", "Lua 5.1")
                .function("assert", BaseLibrary::check)
                .function("collectgarbage", BaseLibrary::collectGarbage)
                .function("error", BaseLibrary::error)
                .function("gcinfo", call -> Math.floor(usedKibibytes(call)))
                .function("getmetatable", BaseLibrary::getMetatable)
                .function("ipairs", call -> Values.of(NEXT_ELEMENT, call.table(1), 0.0))
                .function("load", BaseLibrary::load)
                .function("loadstring", call -> compile(call, call.string(1), call.string(2, call.string(1))))
                .value("next", NEXT)
                .function("pairs", call -> Values.of(NEXT, call.table(1), NIL))
                .function(
                        "pcall",
                        call -> call.machine()
                                .protectedCall(call.any(1), call.from(2))
                                .withStatus())
                .function("rawequal", call -> Values.areEqual(call.any(1), call.any(2), call.budget()))
                .function("rawget", call -> call.table(1).get(call.any(2), call.budget()))
                .function("rawset", BaseLibrary::rawSet)
                .function("select", BaseLibrary::select)
                .function("setmetatable", BaseLibrary::setMetatable)
                .function("tonumber", BaseLibrary::toNumber)
                .function("tostring", BaseLibrary::toText)
                .function("type", call -> Values.typeName(call.any(1)))
                .function("unpack", BaseLibrary::unpack)
                .function("xpcall", BaseLibrary::callWithHandler);
    }

    private static Object check(Call call) {
        if (!Values.isTrue(call.any(1))) {
            throw LuaError.inLibrary(call.string(2, "assertion failed!"));
        }
        return call.from(1);
    }

    private static Object error(Call call) {
        int level = call.integer(2, 1);
        String message = level > 0 ? Values.asString(call.get(1), call.budget()) : null;
        throw message == null ? LuaError.of(call.get(1)) : new LuaError(message, level);
    }

    private static Object callWithHandler(Call call) {
        Object handler = call.any(2);
        Outcome outcome = call.machine().protectedCall(call.get(1));
        if (outcome instanceof Outcome.Returned) {
            return outcome.withStatus();
        }
        for (int i = 0; i < HANDLER_CALLS_MAX && outcome instanceof Outcome.Failed failed; i++) {
            outcome = call.machine().protectedCall(handler, failed.error());
        }
        return Values.of(
                false,
                outcome instanceof Outcome.Returned handled
                        ? Values.first(handled.values())
                        : "error in error handling");
    }

    /**
     * {@code collectgarbage}. Only the option {@code count} does anything: a script cannot trigger a collection, since
     * the budget decides when to recount the reachable memory.
     */
    private static Object collectGarbage(Call call) {
        String option = call.string(1, "collect");
        return switch (option) {
            case "count" -> usedKibibytes(call);
            case "step" -> true;
            case "collect", "stop", "restart" -> 0.0;
            case "setpause", "setstepmul" -> 200.0;
            default -> throw call.badArgument(1, "invalid option '" + Values.excerpt(option) + "'");
        };
    }

    private static double usedKibibytes(Call call) {
        return (double) call.budget().usedBytes() / 1024;
    }

    private static Object getMetatable(Call call) {
        LuaTable metatable = call.machine().operators().metatable(call.any(1));
        if (metatable == null) {
            return NIL;
        }
        Object substitute = metatable.field("__metatable");
        return substitute == NIL ? metatable : substitute;
    }

    private static Object setMetatable(Call call) {
        LuaTable table = call.table(1);
        if (call.count() < 2 || !(call.get(2) == NIL || call.get(2) instanceof LuaTable)) {
            throw call.badArgument(2, "nil or table expected");
        } else if (call.machine().operators().metamethod(table, "__metatable") != NIL) {
            throw LuaError.inLibrary("cannot change a protected metatable");
        }
        table.setMetatable(call.get(2) instanceof LuaTable metatable ? metatable : null);
        return table;
    }

    private static Object rawSet(Call call) {
        call.table(1).put(call.any(2), call.any(3), call.budget());
        return call.get(1);
    }

    private static Object next(Call call) {
        LuaTable table = call.table(1);
        int position = table.nextPosition(table.positionAfter(call.get(2), call.budget()), call.budget());
        return position < 0 ? NIL : Values.of(table.keyAt(position), table.valueAt(position));
    }

    private static Object nextElement(Call call) {
        int key = call.integer(2) + 1;
        Object value = call.table(1).get(key, call.budget());
        return value == NIL ? Values.NONE : Values.of((double) key, value);
    }

    private static Object select(Call call) {
        if (call.get(1) instanceof String text && text.startsWith("#")) {
            return call.count() - 1.0;
        }
        int index = call.integer(1);
        int first = index < 0 ? call.count() + index : Math.min(index, call.count());
        if (first < 1) {
            throw call.badArgument(1, "index out of range");
        }
        return call.from(first + 1);
    }

    private static Object unpack(Call call) {
        LuaTable table = call.table(1);
        int first = call.integer(2, 1);
        long count = Math.max(0, (long) call.integer(3, table.length()) - first + 1);
        if (count > 0 && !call.hasRoomFor(count)) {
            throw LuaError.inLibrary("too many results to unpack");
        }
        call.budget().step(count);
        Object[] values = new Object[(int) count];
        Arrays.setAll(values, i -> table.get(first + i, call.budget()));
        return values;
    }

    private static Object toText(Call call) {
        Object handler = call.machine().operators().metamethod(call.any(1), "__tostring");
        return handler == NIL
                ? Values.describe(call.get(1), call.budget())
                : Values.first(call.machine().call(handler, call.get(1)));
    }

    private static Object toNumber(Call call) {
        int base = call.integer(2, 10);
        if (base == 10) {
            Double number = Values.asNumber(call.any(1), call.budget());
            return number == null ? NIL : number;
        }
        String text = call.string(1);
        if (base < 2 || base > 36) {
            throw call.badArgument(2, "base out of range");
        }
        call.budget().allocateString(2L * text.length());
        call.budget().step(8L * text.length());
        return unsignedInBase(Values.beforeZero(text).strip(), base);
    }

    /** Parses as C's {@code strtoul} does: a number that is too large saturates, and a negative one wraps around. */
    private static Object unsignedInBase(String text, int base) {
        int at = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        if (base == 16 && (text.startsWith("0x", at) || text.startsWith("0X", at))) {
            at += 2;
        }
        if (at == text.length()) {
            return NIL;
        }
        long value = 0;
        boolean isTooLarge = false;
        for (; at < text.length(); at++) {
            int digit = NumberParser.digit(text.charAt(at), base);
            if (digit < 0) {
                return NIL;
            }
            isTooLarge = isTooLarge || Long.compareUnsigned(value, Long.divideUnsigned(-1L - digit, base)) > 0;
            value = value * base + digit;
        }
        return Values.fromUnsignedLong(isTooLarge ? -1 : text.startsWith("-") ? -value : value);
    }

    private static Object load(Call call) {
        String name = call.string(2, "=(load)");
        Object reader = call.function(1);
        Buffer text = new Buffer(call.budget());
        while (true) {
            Outcome outcome = call.machine().protectedCall(READ_PIECE, reader);
            if (outcome instanceof Outcome.Failed failed) {
                return Values.of(NIL, failed.error());
            }
            String piece = (String) Values.first(((Outcome.Returned) outcome).values());
            if (piece.isEmpty()) {
                return compile(call, text.build(), name);
            }
            text.add(piece);
        }
    }

    private static Object readPiece(Call call) {
        Object result = Values.first(call.machine().call(call.get(1)));
        String piece = result == NIL ? "" : Values.asString(result, call.budget());
        if (piece == null) {
            throw new LuaError("reader function must return a string", 2);
        }
        return piece;
    }

    private static Object compile(Call call, String text, String name) {
        call.budget().step(Prototype.steps(text.length()));
        // Reserves memory for the lexer's token buffer, since one token may be as long as the whole
        // text.
        call.budget().allocate(4L * text.length());
        int depth = call.budget().depth();
        try {
            return call.machine().load(Prototype.compile(text, name, call.budget()));
        } catch (LuaError syntaxError) {
            call.budget().unwindTo(depth);
            return Values.of(NIL, syntaxError.value());
        }
    }
}
