package io.quorate.kv.lua.vm;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.compiler.Instruction;
import io.quorate.kv.lua.compiler.Prototype;
import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** One run of a script: its globals, its coroutines and its budget. Not thread-safe. */
public final class Machine {

    private final ScriptBudget budget;
    private final Set<LuaFix> fixes;
    private final LuaTable globals;
    private final Operators operators;
    private final Interpreter interpreter;
    private final Map<Class<?>, Object> attachments = new HashMap<>();

    /** The running coroutine first, then those that have resumed it. The script's main coroutine is last. */
    private final Deque<Coroutine> active = new ArrayDeque<>();

    /** @param globals a shared table, of which this run gets a copy with {@code _G} bound to it */
    public Machine(LuaTable globals, LuaTable stringMetatable, ScriptBudget budget, Set<LuaFix> fixes) {
        this.budget = budget;
        this.fixes = fixes;
        this.globals = globals.copyForRun(budget);
        this.globals.bind("_G", this.globals);
        this.operators = new Operators(this, stringMetatable);
        this.interpreter = new Interpreter(this);
        active.push(new Coroutine(budget));
        active.element().status = Coroutine.Status.RUNNING;
        budget.countFrom(census -> {
            census.add(this.globals);
            active.forEach(census::add);
        });
    }

    public ScriptBudget budget() {
        return budget;
    }

    public boolean has(LuaFix fix) {
        return fixes.contains(fix);
    }

    public LuaTable globals() {
        return globals;
    }

    public Operators operators() {
        return operators;
    }

    /** Stores state that a library or the host needs during this run. */
    public <T> void attach(Class<T> type, T state) {
        attachments.put(type, state);
    }

    public <T> T attached(Class<T> type) {
        return type.cast(Objects.requireNonNull(attachments.get(type)));
    }

    public static boolean isFunction(Object value) {
        return value instanceof Closure || value instanceof Builtin;
    }

    public static boolean isLuaFunction(Object value) {
        return value instanceof Closure;
    }

    /** Creates the Lua function that runs a compiled chunk. */
    public Object load(Prototype chunk) {
        return new Closure(chunk, new Cell[0], budget);
    }

    Coroutine thread() {
        return active.element();
    }

    /**
     * Pushes a value onto the Lua stack, so that its memory counts as reachable while the current builtin holds it in a
     * Java variable and calls other functions.
     *
     * @return a mark for {@link #dropKept}
     */
    public int keep(Object value) {
        thread().push(value);
        return thread().top - 1;
    }

    public void dropKept(int mark) {
        thread().top = mark;
    }

    /** Calls a function from a {@link Builtin}. The builtin must not catch a {@link LuaError}. */
    public Object[] call(Object function, Object... arguments) {
        Coroutine thread = thread();
        LuaFrame caller = thread.frame;
        int position = thread.top;
        enterCall();
        thread.callsFromJava++;
        thread.push(function);
        thread.pushAll(arguments);
        interpreter.call(thread, position, Instruction.ALL);
        interpreter.runUntil(thread, caller);
        thread.callsFromJava--;
        leaveCall();
        return thread.popFrom(position);
    }

    /** Calls a function, and catches any Lua error. An exceeded budget is not caught. */
    public Outcome protectedCall(Object function, Object... arguments) {
        Coroutine thread = thread();
        LuaFrame frame = thread.frame;
        int top = thread.top;
        int callsFromJava = thread.callsFromJava;
        int depth = budget.depth();
        try {
            return new Outcome.Returned(call(function, arguments));
        } catch (LuaError error) {
            Outcome failed = failure(error, thread.frame, depth);
            thread.frame = frame;
            thread.top = top;
            thread.callsFromJava = callsFromJava;
            return failed;
        }
    }

    public Coroutine newCoroutine(Object function) {
        Coroutine coroutine = new Coroutine(budget);
        coroutine.push(function);
        return coroutine;
    }

    /** The running coroutine, or nil if the script's main coroutine is running. */
    public Object runningCoroutine() {
        return active.size() == 1 ? NIL : thread();
    }

    /** Runs a suspended coroutine until it yields, returns or fails. */
    public Outcome resume(Coroutine coroutine, Object[] arguments) {
        int depth = budget.depth();
        enterCall();
        thread().status = Coroutine.Status.NORMAL;
        active.push(coroutine);
        coroutine.status = Coroutine.Status.RUNNING;
        Outcome outcome;
        try {
            outcome = new Outcome.Returned(continueWith(coroutine, arguments));
            leaveCall();
        } catch (LuaError error) {
            outcome = failure(error, coroutine.frame, depth);
            coroutine.status = Coroutine.Status.DEAD;
        }
        active.pop();
        thread().status = Coroutine.Status.RUNNING;
        return outcome;
    }

    private Object[] continueWith(Coroutine coroutine, Object[] arguments) {
        if (coroutine.frame.depth == 0) {
            coroutine.pushAll(arguments);
            interpreter.call(coroutine, 0, Instruction.ALL);
        } else {
            coroutine.leave(arguments, 0, arguments.length);
        }
        interpreter.runUntil(coroutine, coroutine.root);
        if (coroutine.status == Coroutine.Status.SUSPENDED) {
            return coroutine.popFrom(coroutine.frame.base());
        }
        coroutine.status = Coroutine.Status.DEAD;
        return coroutine.popFrom(0);
    }

    /**
     * Suspends the running coroutine when the current builtin returns. The builtin's arguments become the yielded
     * values.
     */
    public void suspend() {
        if (thread().callsFromJava > 0) {
            throw LuaError.inOperator("attempt to yield across metamethod/C-call boundary");
        }
        thread().status = Coroutine.Status.SUSPENDED;
    }

    /** Counts a call from Java into Lua as two levels of recursion, since it takes about twice the usual stack. */
    private void enterCall() {
        budget.enter();
        budget.enter();
    }

    private void leaveCall() {
        budget.leave();
        budget.leave();
    }

    /** Turns an error into an outcome. Call it while the frames that raised the error still exist. */
    private Outcome failure(LuaError error, LuaFrame raiser, int depthOfCatcher) {
        budget.unwindTo(depthOfCatcher);
        Object value = error.value();
        if (error.level() != LuaError.NO_LEVEL && value instanceof String message) {
            value = new Buffer(budget)
                    .add(position(raiser, error.level()))
                    .add(message)
                    .build();
        }
        LuaFrame blamed = raiser.closure == null ? raiser.caller : raiser;
        if (blamed == null || blamed.closure == null) {
            return new Outcome.Failed(value, "=[C]", -1);
        }
        return new Outcome.Failed(
                value,
                blamed.closure.prototype.source().name(),
                blamed.instruction().line());
    }

    /**
     * The source name and line of the call that is {@code level} levels above a frame, if that call is a Lua function.
     */
    private String position(LuaFrame from, int level) {
        LuaFrame frame = from;
        long remaining = level;
        for (; frame != null && remaining > 0; frame = frame.caller) {
            budget.step(1);
            remaining -= 1L + frame.tailCalls;
        }
        if (frame == null || frame.closure == null || remaining < 0) {
            return "";
        }
        return frame.closure.prototype.source().label() + ":"
                + frame.instruction().line() + ": ";
    }
}
