package io.quorate.kv.lua.vm;

import io.quorate.kv.lua.compiler.Instruction;
import io.quorate.kv.lua.compiler.Op;
import io.quorate.kv.lua.compiler.Variable;
import io.quorate.kv.lua.value.Values;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The call frame of a function that has not returned yet. */
final class LuaFrame {

    static final int BYTES = 64;

    final @Nullable LuaFrame caller;

    /** The function, or null if it is written in Java. */
    final @Nullable Closure closure;

    /**
     * The function's position on the stack. Its slots follow that position, and its results are stored from there on.
     */
    final int position;

    final int wantedResults;
    final int depth;
    Object[] varargs = Values.NONE;

    /** The index of the next instruction. */
    int next;

    /** The number of frames between the caller and this one that tail calls have replaced. */
    int tailCalls;

    LuaFrame(@Nullable LuaFrame caller, @Nullable Closure closure, int position, int wantedResults) {
        this.caller = caller;
        this.closure = closure;
        this.position = position;
        this.wantedResults = wantedResults;
        this.depth = caller == null ? 0 : caller.depth + 1;
    }

    int base() {
        return position + 1;
    }

    Closure luaFunction() {
        return Objects.requireNonNull(closure);
    }

    /** The instruction that a Lua function is executing. */
    Instruction instruction() {
        return luaFunction().prototype.instruction(Math.max(0, next - 1));
    }

    /** The variable that holds the function which this frame is calling, for error messages. A metamethod has none. */
    Variable callee() {
        Op op = closure == null ? null : instruction().op();
        return op == Op.CALL || op == Op.TAIL_CALL ? origin(0) : Variable.NONE;
    }

    /** Where an operand of the current instruction came from. */
    Variable origin(int operand) {
        return closure == null ? Variable.NONE : instruction().origin(operand);
    }
}
