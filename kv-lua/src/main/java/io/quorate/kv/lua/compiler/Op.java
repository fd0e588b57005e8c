package io.quorate.kv.lua.compiler;

/**
 * The operations of the stack machine. A function's local variables are at the bottom of its stack,
 * and a <em>slot</em> is an index from that bottom. {@code a}, {@code b} and {@code constant} are
 * the fields of the {@link Instruction}.
 */
public enum Op {
    /** Pushes the constant. */
    CONSTANT(1),
    /** Pushes the local variable in slot a. */
    GET_LOCAL(1),
    /** Pushes the upvalue a. */
    GET_UPVALUE(1),
    /** Pushes the global variable that the constant names. */
    GET_GLOBAL(1),
    /** Replaces the table on top with {@code table[constant]}. */
    GET_FIELD(0),
    /** Replaces the table and the key on top with {@code table[key]}. */
    GET_INDEX(-1),
    /** Replaces the object on top with two values: {@code object[constant]}, and the object. */
    GET_METHOD(1),
    SET_LOCAL(-1),
    SET_UPVALUE(-1),
    SET_GLOBAL(-1),
    /**
     * Assigns the top value to {@code table[constant]}, for the table in slot a. Then truncates the
     * stack to b values.
     */
    SET_FIELD(-1),
    /** As {@link #SET_FIELD}, but with the key in slot a + 1. */
    SET_INDEX(-1),
    NEW_TABLE(1),
    /** Pops a key and a value into the table in slot a. */
    SET_ENTRY(-2),
    /**
     * Pops all values above the table in slot a, and stores them in it under the keys b, b + 1 and
     * so on.
     */
    SET_LIST(0),
    /** Truncates the stack to the height a. */
    TRUNCATE(0),
    ADD(-1),
    SUBTRACT(-1),
    MULTIPLY(-1),
    DIVIDE(-1),
    MODULO(-1),
    POWER(-1),
    NEGATE(0),
    NOT(0),
    LENGTH(0),
    /** Replaces the values from slot a on with their concatenation. */
    CONCATENATE(0),
    EQUAL(-1),
    NOT_EQUAL(-1),
    LESS(-1),
    LESS_OR_EQUAL(-1),
    GREATER(-1),
    GREATER_OR_EQUAL(-1),
    /** Jumps to instruction a. All other jumps have their target in a too. */
    JUMP(0),
    /** Pops a value, and jumps if it is false. */
    JUMP_IF_FALSE(-1),
    /** Jumps if the top value is false, and otherwise pops it. */
    AND(-1),
    /** Jumps if the top value is true, and otherwise pops it. */
    OR(-1),
    /** Checks the start, limit and step from slot b on, and jumps to the loop's test. */
    FOR_PREPARE(0),
    /**
     * Advances the loop counter in slot b. If the counter is within the limit, pushes it and jumps.
     */
    FOR_TEST(0),
    /** Pushes the iterator, state and control value from slot b on, for a call. */
    ITERATOR_PUSH(3),
    /** If the iterator in slot b has returned a value, makes it the control value and jumps. */
    ITERATOR_TEST(0),
    /** Calls the function in slot a with the values above it, and leaves b results there. */
    CALL(0),
    /** As {@link #CALL}, but a called Lua function replaces the current frame. */
    TAIL_CALL(0),
    /** Returns the values from slot a on. */
    RETURN(0),
    /** Pushes b values of {@code ...}. */
    VARARGS(0),
    /** Pushes a new function, whose {@link Prototype} is the constant. */
    CLOSURE(1);

    private final int growth;

    Op(int growth) {
        this.growth = growth;
    }

    /**
     * The change of the stack's height, for operations where it does not depend on the operands.
     */
    public int growth() {
        return growth;
    }
}
