package io.quorate.kv.lua.vm;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.compiler.Variable;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import java.util.Arrays;

/** The arguments of a call of a {@link Builtin}, numbered from 1, with Lua's checks for them. */
public final class Call {

    /** The most values that a library function returns at once, together with its arguments. */
    private static final int VALUES_MAX = 8000;

    private final Machine machine;
    private final Coroutine thread;
    private final LuaFrame frame;
    private final int count;

    Call(Machine machine, Coroutine thread) {
        this.machine = machine;
        this.thread = thread;
        this.frame = thread.frame;
        this.count = thread.top - frame.base();
    }

    public Machine machine() {
        return machine;
    }

    public ScriptBudget budget() {
        return machine.budget();
    }

    public int count() {
        return count;
    }

    /** The argument with this number, or nil if the call has fewer arguments. */
    public Object get(int number) {
        return number <= count ? thread.values[frame.position + number] : NIL;
    }

    /** The arguments from position {@code number} on. */
    public Object[] from(int number) {
        return number > count
                ? Values.NONE
                : Arrays.copyOfRange(thread.values, frame.position + number, frame.base() + count);
    }

    /** A required argument of any type. An explicit nil is accepted. */
    public Object any(int number) {
        if (number > count) {
            throw badArgument(number, "value expected");
        }
        return get(number);
    }

    public String string(int number) {
        String text = Values.asString(get(number), budget());
        if (text == null) {
            throw wrongType(number, "string");
        }
        return text;
    }

    public String string(int number, String otherwise) {
        return get(number) == NIL ? otherwise : string(number);
    }

    public double number(int number) {
        Double value = Values.asNumber(get(number), budget());
        if (value == null) {
            throw wrongType(number, "number");
        }
        return value;
    }

    /** The argument at position {@code number}, as an integer truncated to 64 bits. */
    public long whole(int number) {
        return Values.toLong(number(number));
    }

    public long whole(int number, long otherwise) {
        return get(number) == NIL ? otherwise : whole(number);
    }

    /** The argument at position {@code number}, as an integer truncated to 32 bits. */
    public int integer(int number) {
        return (int) whole(number);
    }

    public int integer(int number, int otherwise) {
        return (int) whole(number, otherwise);
    }

    public LuaTable table(int number) {
        if (get(number) instanceof LuaTable table) {
            return table;
        }
        throw wrongType(number, "table");
    }

    public Object function(int number) {
        if (!Machine.isFunction(get(number))) {
            throw wrongType(number, "function");
        }
        return get(number);
    }

    /** Whether the function may return this many values. */
    public boolean hasRoomFor(long results) {
        return results + count <= VALUES_MAX;
    }

    public LuaError wrongType(int number, String expected) {
        String actual = number > count ? "no value" : Values.typeName(get(number));
        return badArgument(number, expected + " expected, got " + actual);
    }

    public LuaError badArgument(int number, String why) {
        LuaFrame caller = frame.caller;
        Variable callee = caller == null ? Variable.NONE : caller.callee();
        int written = callee.isMethod() ? number - 1 : number;
        return LuaError.inLibrary(
                written == 0 && callee.isMethod()
                        ? "calling '" + callee.shownName() + "' on bad self (" + why + ")"
                        : "bad argument #" + written + " to '" + callee.shownName() + "' (" + why + ")");
    }
}
