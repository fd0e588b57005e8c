package io.quorate.kv.lua.compiler;

/**
 * An expression that has been parsed, but whose last instruction may not be emitted or final yet. The context decides
 * whether a variable is read or assigned, and whether a call yields one value or many.
 */
sealed interface Operand {

    /** A value on top of the stack. */
    record Pushed(Variable origin) implements Operand {
        static final Pushed COMPUTED = new Pushed(Variable.NONE);
    }

    /** A value that is known at compile time. */
    record Constant(Object value) implements Operand {}

    /** A local, upvalue or global variable, with the operations that read and write it. */
    record Named(Op get, Op set, int index, Variable variable) implements Operand {}

    /** A field with a constant key, of the table in the given slot. */
    record Field(int slot, Variable table, Object key) implements Operand {}

    /** An index expression, with the table in the given slot and the key in the next slot. */
    record Indexed(int slot, Variable table) implements Operand {}

    /** A call or {@code ...}, which can yield any number of values, starting at the given slot. */
    record Multiple(int slot, Instruction instruction) implements Operand {}
}
