package io.quorate.kv.lua.vm;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.compiler.Instruction;
import io.quorate.kv.lua.compiler.Op;
import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.value.Census;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import java.util.Arrays;
import java.util.List;

/**
 * Executes calls, and the instructions that the {@link FastPath} does not handle. Operands stay on the stack until an
 * instruction is done, so that they count as reachable if the budget recounts the memory during the instruction.
 */
final class Interpreter {

    private static final int INSTRUCTION_STEPS = 4;
    private static final int CALL_STEPS = 16;
    private static final List<String> FOR_VALUES = List.of("initial value", "limit", "step");

    private final Machine machine;
    private final ScriptBudget budget;
    private final Operators operators;

    Interpreter(Machine machine) {
        this.machine = machine;
        this.budget = machine.budget();
        this.operators = machine.operators();
    }

    /** Runs until all calls above a frame have returned, or the coroutine yields. */
    void runUntil(Coroutine thread, LuaFrame caller) {
        long held = budget.held();
        while (thread.frame.depth > caller.depth && thread.status == Coroutine.Status.RUNNING) {
            LuaFrame frame = thread.frame;
            Instruction instruction = FastPath.run(thread, frame, machine.globals(), budget);
            budget.step(INSTRUCTION_STEPS);
            budget.release(held);
            execute(thread, frame, instruction);
        }
    }

    private void execute(Coroutine thread, LuaFrame frame, Instruction instruction) {
        int position = frame.base() + instruction.a();
        switch (instruction.op()) {
            case CALL -> call(thread, position, instruction.b());
            case TAIL_CALL -> tailCall(thread, position);
            case RETURN -> thread.leave(thread.values, position, thread.top);
            case VARARGS -> thread.push(frame.varargs, 0, frame.varargs.length, instruction.b());
            case CLOSURE -> thread.push(closure(thread, (Prototype) instruction.constant()));
            case NEW_TABLE -> thread.push(new LuaTable(budget));
            case CONCATENATE -> operators.concatenate(thread, position);
            case FOR_PREPARE -> prepareLoop(thread, instruction);
            case GET_GLOBAL -> thread.push(operators.index(machine.globals(), instruction.constant()));
            case GET_METHOD -> pushMethod(thread, instruction.constant());
            case SET_GLOBAL, SET_FIELD, SET_INDEX, SET_ENTRY, SET_LIST -> store(thread, position, instruction);
            default -> {
                int operands = 1 - instruction.op().growth();
                Object result =
                        evaluate(instruction, thread.values[thread.top - operands], thread.values[thread.top - 1]);
                thread.top -= operands;
                thread.push(result);
            }
        }
    }

    /** Applies an operator. A unary operator gets its operand as both {@code left} and {@code right}. */
    private Object evaluate(Instruction instruction, Object left, Object right) {
        return switch (instruction.op()) {
            case GET_FIELD -> operators.index(left, instruction.constant());
            case GET_INDEX -> operators.index(left, right);
            case LENGTH -> operators.length(left);
            case EQUAL -> operators.areEqual(left, right);
            case NOT_EQUAL -> !operators.areEqual(left, right);
            case LESS -> operators.isLess(left, right);
            case LESS_OR_EQUAL -> operators.isLessOrEqual(left, right);
            case GREATER -> operators.isLess(right, left);
            case GREATER_OR_EQUAL -> operators.isLessOrEqual(right, left);
            default -> operators.arithmetic(instruction.op(), left, right);
        };
    }

    private void store(Coroutine thread, int position, Instruction instruction) {
        Object[] stack = thread.values;
        int top = thread.top;
        switch (instruction.op()) {
            case SET_GLOBAL -> {
                operators.assign(machine.globals(), instruction.constant(), stack[top - 1]);
                thread.top--;
            }
            case SET_ENTRY -> {
                ((LuaTable) stack[position]).put(stack[top - 2], stack[top - 1], budget);
                thread.top -= 2;
            }
            case SET_LIST -> {
                ((LuaTable) stack[position]).putList(instruction.b(), stack, position + 1, top, budget);
                thread.top = position + 1;
            }
            default -> {
                Object key = instruction.op() == Op.SET_FIELD ? instruction.constant() : stack[position + 1];
                operators.assign(stack[position], key, stack[top - 1]);
                thread.top = thread.frame.base() + instruction.b();
            }
        }
    }

    private void pushMethod(Coroutine thread, Object name) {
        Object object = thread.values[thread.top - 1];
        Object method = operators.index(object, name);
        thread.values[thread.top - 1] = method;
        thread.push(object);
    }

    private void prepareLoop(Coroutine thread, Instruction instruction) {
        Object[] stack = thread.values;
        int position = thread.frame.base() + instruction.b();
        for (int i = 0; i < FOR_VALUES.size(); i++) {
            Double number = Values.asNumber(stack[position + i], budget);
            if (number == null) {
                throw LuaError.inOperator("'for' " + FOR_VALUES.get(i) + " must be a number");
            }
            stack[position + i] = number;
        }
        stack[position] = (Double) stack[position] - (Double) stack[position + 2];
        thread.frame.next = instruction.a();
    }

    private Closure closure(Coroutine thread, Prototype prototype) {
        Cell[] upvalues = new Cell[prototype.captures().size()];
        for (int i = 0; i < upvalues.length; i++) {
            Prototype.Capture capture = prototype.captures().get(i);
            if (capture.isLocal()) {
                int position = thread.frame.base() + capture.index();
                Object local = thread.values[position];
                upvalues[i] = local instanceof Cell cell ? cell : new Cell(local, budget);
                thread.values[position] = upvalues[i];
            } else {
                upvalues[i] = thread.frame.luaFunction().upvalues[capture.index()];
            }
        }
        return new Closure(prototype, upvalues, budget);
    }

    /**
     * Calls the function at a stack position with the values above it. For a Lua function, this only pushes the frame.
     */
    void call(Coroutine thread, int position, int wantedResults) {
        budget.step(CALL_STEPS);
        Object function = callable(thread, position);
        if (function instanceof Closure closure) {
            begin(thread, closure, position, wantedResults);
            return;
        }
        thread.enter(null, position, wantedResults);
        Object result = ((Builtin) function).body.run(new Call(machine, thread));
        if (thread.status == Coroutine.Status.RUNNING) {
            Object[] results = result instanceof Object[] several ? several : new Object[] {result};
            thread.leave(results, 0, results.length);
        }
    }

    private void tailCall(Coroutine thread, int position) {
        if (!(callable(thread, position) instanceof Closure closure)) {
            call(thread, position, Instruction.ALL);
            return;
        }
        budget.step(CALL_STEPS);
        LuaFrame replaced = thread.frame;
        int end = thread.top;
        thread.drop();
        thread.push(thread.values, position, end, Instruction.ALL);
        begin(thread, closure, replaced.position, replaced.wantedResults);
        thread.frame.tailCalls = replaced.tailCalls + 1;
    }

    /**
     * Returns the function at a stack position. If the value there is no function, inserts and returns its
     * {@code __call} metamethod, with the value as the first argument.
     */
    private Object callable(Coroutine thread, int position) {
        Object value = thread.values[position];
        if (Machine.isFunction(value)) {
            return value;
        }
        Object handler = operators.metamethod(value, "__call");
        if (!Machine.isFunction(handler)) {
            throw Operators.typeError("call", value, thread.frame.callee());
        }
        Object[] arguments = Arrays.copyOfRange(thread.values, position, thread.top);
        thread.reserve(thread.top + 1);
        thread.top = position;
        thread.push(handler);
        thread.pushAll(arguments);
        return handler;
    }

    private void begin(Coroutine thread, Closure closure, int position, int wantedResults) {
        Prototype prototype = closure.prototype;
        int parametersEnd = position + 1 + prototype.parameters();
        budget.step(prototype.parameters());
        thread.reserve(position + 1 + prototype.slots());
        LuaFrame frame = thread.enter(closure, position, wantedResults);
        while (thread.top < parametersEnd) {
            thread.values[thread.top++] = NIL;
        }
        int extras = thread.top - parametersEnd;
        switch (prototype.extras()) {
            case DROPPED -> thread.top = parametersEnd;
            case VARARGS -> {
                budget.allocate((long) Census.VALUE_BYTES * extras);
                frame.varargs = thread.popFrom(parametersEnd);
                thread.push(NIL);
            }
            case TABLE -> {
                LuaTable table = new LuaTable(budget);
                table.putList(1, thread.values, parametersEnd, thread.top, budget);
                table.put("n", (double) extras, budget);
                thread.top = parametersEnd;
                thread.push(table);
            }
        }
    }
}
