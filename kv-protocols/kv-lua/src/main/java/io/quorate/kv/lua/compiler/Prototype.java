package io.quorate.kv.lua.compiler;

import io.quorate.kv.lua.value.ScriptBudget;
import java.util.List;

/** A compiled function. It is immutable, so runs on several threads may share it. */
public final class Prototype {

    /** Where a new closure finds an upvalue: in a slot of the enclosing function, or among that function's upvalues. */
    public record Capture(boolean isLocal, int index) {}

    /** What a function does with the arguments beyond its parameters. */
    public enum Extras {
        DROPPED,
        /** The extra arguments are the values of {@code ...}. */
        VARARGS,
        /** The function declares {@code ...} and never uses it, so it gets the table {@code arg}. */
        TABLE
    }

    private final Source source;
    private final Instruction[] code;
    private final List<Capture> captures;
    private final int parameters;
    private final Extras extras;
    private final int slots;

    Prototype(Source source, List<Instruction> code, List<Capture> captures, int parameters, Extras extras, int slots) {
        this.source = source;
        this.code = code.toArray(new Instruction[0]);
        this.captures = List.copyOf(captures);
        this.parameters = parameters;
        this.extras = extras;
        this.slots = slots;
    }

    /**
     * Compiles source text, and charges the budget for the memory of the result. The caller must charge the
     * {@link #steps} for compiling.
     *
     * @param name the chunk name for error messages, as in Lua: {@code @} or {@code =} followed by a name, or else the
     *     source text itself
     * @throws io.quorate.kv.lua.value.LuaError if the text has a syntax error
     */
    public static Prototype compile(String text, String name, ScriptBudget budget) {
        return new StatementParser(new Lexer(text, new Source(name), budget), null).chunk();
    }

    /** The cost of compiling a text of this length. */
    public static long steps(int length) {
        return 256 + 8L * length;
    }

    public Source source() {
        return source;
    }

    public Instruction instruction(int index) {
        return code[index];
    }

    public List<Capture> captures() {
        return captures;
    }

    public int parameters() {
        return parameters;
    }

    public Extras extras() {
        return extras;
    }

    /** The function's maximum stack height, not counting value lists of variable length. */
    public int slots() {
        return slots;
    }
}
