package io.quorate.kv.lua.vm;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.compiler.Instruction;
import io.quorate.kv.lua.compiler.Op;
import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import org.jspecify.annotations.Nullable;

/**
 * Executes the simple instructions: those that cannot fail, call a function, or allocate anything but a number. It is
 * one method, so that the top of the stack and the next instruction stay in registers.
 */
final class FastPath {

    private static final int INSTRUCTION_STEPS = 4;

    private FastPath() {}

    /** Runs until it reaches an instruction that the {@link Interpreter} must execute, and returns that instruction. */
    static Instruction run(Coroutine thread, LuaFrame frame, LuaTable globals, ScriptBudget budget) {
        Closure closure = frame.luaFunction();
        Prototype code = closure.prototype;
        Object[] stack = thread.values;
        int base = frame.base();
        int top = thread.top;
        int next = frame.next;
        while (true) {
            budget.step(INSTRUCTION_STEPS);
            Instruction instruction = code.instruction(next++);
            int a = instruction.a();
            switch (instruction.op()) {
                case CONSTANT -> {
                    stack[top++] = instruction.constant();
                    continue;
                }
                case GET_LOCAL -> {
                    Object local = stack[base + a];
                    stack[top++] = local instanceof Cell cell ? cell.value : local;
                    continue;
                }
                case SET_LOCAL -> {
                    if (stack[base + a] instanceof Cell cell) {
                        cell.value = stack[--top];
                    } else {
                        stack[base + a] = stack[--top];
                    }
                    continue;
                }
                case GET_UPVALUE -> {
                    stack[top++] = closure.upvalues[a].value;
                    continue;
                }
                case SET_UPVALUE -> {
                    closure.upvalues[a].value = stack[--top];
                    continue;
                }
                case GET_GLOBAL -> {
                    Object value = plainValue(globals, instruction.constant(), budget);
                    if (value != null) {
                        stack[top++] = value;
                        continue;
                    }
                }
                case GET_FIELD -> {
                    Object value = plainValue(stack[top - 1], instruction.constant(), budget);
                    if (value != null) {
                        stack[top - 1] = value;
                        continue;
                    }
                }
                case GET_INDEX -> {
                    Object value = plainValue(stack[top - 2], stack[top - 1], budget);
                    if (value != null) {
                        stack[--top - 1] = value;
                        continue;
                    }
                }
                case TRUNCATE -> {
                    top = base + a;
                    continue;
                }
                case ADD, SUBTRACT, MULTIPLY, DIVIDE, MODULO -> {
                    if (stack[top - 2] instanceof Double x && stack[top - 1] instanceof Double y) {
                        stack[--top - 1] = Operators.compute(instruction.op(), x, y);
                        continue;
                    }
                }
                case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> {
                    if (stack[top - 2] instanceof Double x && stack[top - 1] instanceof Double y) {
                        stack[--top - 1] = compare(instruction.op(), x, y);
                        continue;
                    }
                }
                case NOT -> {
                    stack[top - 1] = !Values.isTrue(stack[top - 1]);
                    continue;
                }
                case JUMP -> {
                    next = a;
                    continue;
                }
                case JUMP_IF_FALSE -> {
                    next = Values.isTrue(stack[--top]) ? next : a;
                    continue;
                }
                case AND, OR -> {
                    if (Values.isTrue(stack[top - 1]) == (instruction.op() == Op.OR)) {
                        next = a;
                    } else {
                        top--;
                    }
                    continue;
                }
                case FOR_TEST -> {
                    top = base + instruction.b() + 3;
                    if (advanceCounter(stack, top - 3)) {
                        top++;
                        next = a;
                    }
                    continue;
                }
                case ITERATOR_PUSH -> {
                    int state = base + instruction.b();
                    System.arraycopy(stack, state, stack, state + 3, 3);
                    top = state + 6;
                    continue;
                }
                case ITERATOR_TEST -> {
                    int control = base + instruction.b() + 2;
                    stack[control] = stack[control + 1];
                    next = stack[control] == NIL ? next : a;
                    continue;
                }
                default -> {}
            }
            thread.top = top;
            frame.next = next;
            return instruction;
        }
    }

    /** The value of {@code object[key]}, or null if that needs a metamethod or is an error. */
    private static @Nullable Object plainValue(Object object, Object key, ScriptBudget budget) {
        if (object instanceof LuaTable table) {
            Object value = table.get(key, budget);
            return value != NIL || table.metatable() == null ? value : null;
        }
        return null;
    }

    private static boolean compare(Op op, double x, double y) {
        return switch (op) {
            case EQUAL -> x == y;
            case NOT_EQUAL -> x != y;
            case LESS -> x < y;
            case LESS_OR_EQUAL -> x <= y;
            case GREATER -> x > y;
            default -> x >= y;
        };
    }

    /**
     * Advances a numeric {@code for} loop, and returns whether it continues. The counter, limit, step and loop variable
     * are on the stack from {@code position} on.
     */
    private static boolean advanceCounter(Object[] stack, int position) {
        double limit = (Double) stack[position + 1];
        double step = (Double) stack[position + 2];
        Double counter = (Double) stack[position] + step;
        stack[position] = counter;
        stack[position + 3] = counter;
        return step > 0 ? counter <= limit : counter >= limit;
    }
}
