package io.quorate.kv.lua.compiler;

/**
 * The operations of the stack machine. A function's local variables are at the bottom of its stack, and a <em>slot</em>
 * is an index from that bottom. {@code a}, {@code b} and {@code constant} are the fields of the {@link Instruction}.
 */
public enum Op {
    /** Pushes the instruction's constant. */
    CONSTANT(1),
    /** Pushes the local variable in stack slot {@code a}. */
    GET_LOCAL(1),
    /** Pushes the upvalue with index {@code a}. */
    GET_UPVALUE(1),
    /** Pushes the global variable whose name is the instruction's constant. */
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
     * Assigns the top value to {@code table[constant]}, for the table in stack slot {@code a}. Then truncates the stack
     * to {@code b} values.
     */
    SET_FIELD(-1),
    /** As {@link #SET_FIELD}, but the key is in stack slot {@code a + 1}. */
    SET_INDEX(-1),
    NEW_TABLE(1),
    /** Pops a key and a value, and stores them in the table in stack slot {@code a}. */
    SET_ENTRY(-2),
    /**
     * Pops all values above the table in stack slot {@code a}, and stores them in that table under the keys {@code b},
     * {@code b + 1} and so on.
     */
    SET_LIST(0),
    /** Truncates the stack to {@code a} values. */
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
    /** Replaces the values from stack slot {@code a} up to the top with their concatenation. */
    CONCATENATE(0),
    EQUAL(-1),
    NOT_EQUAL(-1),
    LESS(-1),
    LESS_OR_EQUAL(-1),
    GREATER(-1),
    GREATER_OR_EQUAL(-1),
    /**
     * Jumps to the instruction with index {@code a}. All other jumps also have their target in the operand {@code a}.
     */
    JUMP(0),
    /** Pops a value, and jumps if it is false. */
    JUMP_IF_FALSE(-1),
    /** Jumps if the top value is false, and otherwise pops it. */
    AND(-1),
    /** Jumps if the top value is true, and otherwise pops it. */
    OR(-1),
    /**
     * Begins a numeric {@code for} loop: checks its start, limit and step, which begin at stack slot {@code b}, and
     * jumps to the loop's {@link #FOR_TEST}.
     */
    FOR_PREPARE(0),
    /**
     * Advances the loop counter in stack slot {@code b}. If the counter is within the loop's limit, pushes the counter
     * and jumps.
     */
    FOR_TEST(0),
    /**
     * Prepares the call of a generic {@code for} loop's iterator: pushes the iterator, its state and the control value,
     * which begin at stack slot {@code b}.
     */
    ITERATOR_PUSH(3),
    /**
     * If the iterator in stack slot {@code b} has returned a value other than nil, makes that value the loop's control
     * value and jumps.
     */
    ITERATOR_TEST(0),
    /**
     * Calls the function in stack slot {@code a} with the values above it as arguments, and leaves {@code b} results
     * starting at that slot.
     */
    CALL(0),
    /** As {@link #CALL}, but a called Lua function replaces the current frame. */
    TAIL_CALL(0),
    /** Returns the values from stack slot {@code a} up to the top of the stack. */
    RETURN(0),
    /** Pushes {@code b} of the function's variable arguments ({@code ...}). */
    VARARGS(0),
    /** Pushes a new function, whose {@link Prototype} is the instruction's constant. */
    CLOSURE(1);

    private final int growth;

    Op(int growth) {
        this.growth = growth;
    }

    /** The change of the stack's height, for operations where it does not depend on the operands. */
    public int growth() {
        return growth;
    }
}
