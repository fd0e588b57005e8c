package io.quorate.kv.lua.vm;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.compiler.Instruction;
import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaObject;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A stack of values and call frames. A script starts in one coroutine, and may create others. */
public final class Coroutine extends LuaObject {

    /** The states that {@code coroutine.status} names. */
    public enum Status {
        SUSPENDED,
        RUNNING,
        NORMAL,
        DEAD
    }

    private static final int OWN_BYTES = 128;
    private static final int CALLS_MAX = 20_000;
    private static final int VALUES_MAX = 1 << 19;

    private final ScriptBudget budget;
    final LuaFrame root = new LuaFrame(null, null, -1, 0);
    LuaFrame frame = root;
    Object[] values = Values.NONE;
    int top;
    Status status = Status.SUSPENDED;

    /** The number of active calls from Java into Lua. A coroutine cannot yield across such a call. */
    int callsFromJava;

    private int paidFrames;

    Coroutine(ScriptBudget budget) {
        super(budget, OWN_BYTES);
        this.budget = budget;
    }

    public Status status() {
        return status;
    }

    /** Grows the stack so that it can hold {@code end} values. */
    void reserve(int end) {
        if (end > values.length) {
            if (end > VALUES_MAX) {
                throw LuaError.inOperator("stack overflow");
            }
            int capacity = Math.min(VALUES_MAX, Math.max(end, 2 * values.length + 32));
            budget.allocate((long) Census.VALUE_BYTES * (capacity - values.length));
            values = Arrays.copyOf(values, capacity);
        }
    }

    void push(Object value) {
        reserve(top + 1);
        values[top++] = value;
    }

    /**
     * Pushes exactly {@code wanted} values, truncating the source or padding it with nil. {@link Instruction#ALL}
     * pushes all of the source.
     */
    void push(Object[] source, int from, int to, int wanted) {
        int count = wanted == Instruction.ALL ? to - from : wanted;
        budget.step(count);
        reserve(top + count);
        for (int i = 0; i < count; i++) {
            values[top++] = from + i < to ? source[from + i] : NIL;
        }
    }

    void pushAll(Object[] source) {
        push(source, 0, source.length, Instruction.ALL);
    }

    /** Removes and returns the values from a position on. */
    Object[] popFrom(int position) {
        Object[] popped = Arrays.copyOfRange(values, position, top);
        top = position;
        return popped;
    }

    LuaFrame enter(@Nullable Closure closure, int position, int wantedResults) {
        if (frame.depth >= paidFrames) {
            if (frame.depth >= CALLS_MAX) {
                throw LuaError.inOperator("stack overflow");
            }
            budget.allocate(LuaFrame.BYTES);
            paidFrames++;
        }
        frame = new LuaFrame(frame, closure, position, wantedResults);
        return frame;
    }

    /** Ends the current call without results. */
    void drop() {
        top = frame.position;
        frame = Objects.requireNonNull(frame.caller);
    }

    /** Ends the current call with these results. */
    void leave(Object[] results, int from, int to) {
        int wanted = frame.wantedResults;
        drop();
        push(results, from, to, wanted);
    }

    @Override
    public String typeName() {
        return "thread";
    }

    @Override
    protected void count(Census census) {
        // The census skips the slots above the top of the stack, so clear them to let Java collect
        // their values.
        Arrays.fill(values, top, values.length, NIL);
        census.addBytes(OWN_BYTES + (long) LuaFrame.BYTES * paidFrames);
        census.addArray(values, top);
        for (LuaFrame call = frame; call != null; call = call.caller) {
            census.addArray(call.varargs, call.varargs.length);
        }
    }
}
