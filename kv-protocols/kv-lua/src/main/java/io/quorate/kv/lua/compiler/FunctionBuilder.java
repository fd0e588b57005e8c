package io.quorate.kv.lua.compiler;

import static io.quorate.kv.lua.value.Nil.NIL;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the instructions and variables of one function, and tracks the height of its stack. */
final class FunctionBuilder {

    private static final int FUNCTION_BYTES = 256;
    private static final int INSTRUCTION_BYTES = 48;
    private static final int VARIABLE_BYTES = 48;

    /**
     * A local variable. {@code level} is the nesting level of its function, and {@code hidden} is the variable of the
     * same name that it shadows.
     */
    private record Local(
            int level, int slot, String name, @Nullable Local hidden) {}

    private final Lexer lexer;
    private final @Nullable FunctionBuilder enclosing;

    /** How many functions enclose this one. */
    private final int level;

    /** The visible local variables of this function and all enclosing ones. */
    private final Map<String, Local> visible;

    private final List<Local> locals = new ArrayList<>();
    private final List<Instruction> code = new ArrayList<>();
    private final List<Prototype.Capture> captures = new ArrayList<>();
    private final Map<String, Integer> upvalues = new HashMap<>();
    private Prototype.Extras extras = Prototype.Extras.DROPPED;
    private int parameters;
    private int height;
    private int heightMax;

    FunctionBuilder(Lexer lexer, @Nullable FunctionBuilder enclosing) {
        lexer.allocate(FUNCTION_BYTES);
        this.lexer = lexer;
        this.enclosing = enclosing;
        this.level = enclosing == null ? 0 : enclosing.level + 1;
        this.visible = enclosing == null ? new HashMap<>() : enclosing.visible;
    }

    void addParameter(String name) {
        parameters++;
        setHeight(height + 1);
        declare(name);
    }

    /**
     * Declares the function as vararg. Each such function except the main chunk gets the local variable {@code arg}.
     */
    void allowExtras() {
        extras = enclosing == null ? Prototype.Extras.VARARGS : Prototype.Extras.TABLE;
        setHeight(height + 1);
        declare(enclosing == null ? "(arg)" : "arg");
    }

    Operand varargs() {
        if (extras == Prototype.Extras.DROPPED) {
            throw lexer.error("cannot use '...' outside a vararg function");
        }
        extras = Prototype.Extras.VARARGS;
        return new Operand.Multiple(height, emit(Op.VARARGS, 0, 0));
    }

    Prototype build() {
        emit(Op.RETURN, height, 0);
        forgetLocals(0);
        return new Prototype(lexer.source(), code, captures, parameters, extras, heightMax);
    }

    int height() {
        return height;
    }

    void setHeight(int height) {
        this.height = height;
        heightMax = Math.max(heightMax, height);
    }

    /** Declares a local variable in the next free slot. */
    void declare(String name) {
        lexer.allocate(VARIABLE_BYTES);
        Local local = new Local(level, locals.size(), name, visible.get(name));
        locals.add(local);
        visible.put(name, local);
    }

    /** Ends the scope of the local variables in this slot and above. */
    void forgetLocals(int slot) {
        while (locals.size() > slot) {
            Local local = locals.remove(locals.size() - 1);
            if (local.hidden() == null) {
                visible.remove(local.name());
            } else {
                visible.put(local.name(), local.hidden());
            }
        }
    }

    /** Drops the values and local variables in this slot and above. */
    void truncate(int slot) {
        if (height != slot) {
            emit(Op.TRUNCATE, slot, 0);
            height = slot;
        }
        forgetLocals(slot);
    }

    Operand resolve(String name) {
        Local local = visible.get(name);
        if (local == null) {
            return new Operand.Named(Op.GET_GLOBAL, Op.SET_GLOBAL, 0, new Variable("global", name));
        } else if (local.level() == level) {
            return new Operand.Named(Op.GET_LOCAL, Op.SET_LOCAL, local.slot(), new Variable("local", name));
        }
        return new Operand.Named(Op.GET_UPVALUE, Op.SET_UPVALUE, capture(local), new Variable("upvalue", name));
    }

    /**
     * Captures a local variable of an enclosing function, and returns its upvalue index. The functions in between
     * capture it too.
     */
    private int capture(Local local) {
        Deque<FunctionBuilder> lacking = new ArrayDeque<>();
        FunctionBuilder function = this;
        while (function.level > local.level() && !function.upvalues.containsKey(local.name())) {
            lacking.push(function);
            function = Objects.requireNonNull(function.enclosing);
        }
        boolean isLocal = function.level == local.level();
        int index = isLocal ? local.slot() : function.upvalues.getOrDefault(local.name(), 0);
        for (FunctionBuilder inner : lacking) {
            lexer.allocate(2 * VARIABLE_BYTES);
            inner.captures.add(new Prototype.Capture(isLocal, index));
            isLocal = false;
            index = inner.captures.size() - 1;
            inner.upvalues.put(local.name(), index);
        }
        return index;
    }

    Instruction emit(Op op, int a, int b) {
        lexer.allocate(INSTRUCTION_BYTES);
        Instruction instruction = new Instruction(op, a, b, lexer.previousLine());
        code.add(instruction);
        setHeight(height + op.growth());
        return instruction;
    }

    /**
     * Emits an instruction. {@code origins} are the variables that its operands came from, which runtime error messages
     * name.
     */
    Instruction emit(Op op, int a, int b, List<Variable> origins) {
        lexer.allocate((long) VARIABLE_BYTES * origins.size());
        Instruction instruction = emit(op, a, b);
        instruction.origins = List.copyOf(origins);
        return instruction;
    }

    /** The index of the next instruction. */
    int here() {
        return code.size();
    }

    /** Sets the target of a jump to the next instruction. */
    void land(Instruction jump) {
        jump.a = here();
    }

    /** Pushes an operand as a single value, and returns the variable that it came from. */
    Variable push(Operand operand) {
        if (operand instanceof Operand.Pushed pushed) {
            return pushed.origin();
        } else if (operand instanceof Operand.Constant constant) {
            emit(Op.CONSTANT, 0, 0).constant = constant.value();
        } else if (operand instanceof Operand.Named named) {
            emit(named.get(), named.index(), 0).constant = named.variable().name();
            return named.variable();
        } else if (operand instanceof Operand.Field field) {
            emit(Op.GET_FIELD, 0, 0, List.of(field.table())).constant = field.key();
            return new Variable("field", field.key() instanceof String name ? name : "?");
        } else if (operand instanceof Operand.Indexed indexed) {
            emit(Op.GET_INDEX, 0, 0, List.of(indexed.table()));
            return new Variable("field", "?");
        } else if (operand instanceof Operand.Multiple multiple) {
            take(multiple, 1);
        }
        return Variable.NONE;
    }

    /** Leaves all values of the last operand of a list on the stack. */
    void pushAll(Operand last) {
        if (last instanceof Operand.Multiple multiple) {
            take(multiple, Instruction.ALL);
        } else {
            push(last);
        }
    }

    /**
     * Pushes the last operand of a list, then pads with nil or truncates, so that the stack has exactly this height.
     */
    void pushUpTo(Operand last, int wantedHeight) {
        if (last instanceof Operand.Multiple multiple) {
            take(multiple, Math.max(0, wantedHeight - multiple.slot()));
        } else {
            push(last);
        }
        while (height < wantedHeight) {
            push(new Operand.Constant(NIL));
        }
        truncate(wantedHeight);
    }

    void take(Operand.Multiple multiple, int values) {
        multiple.instruction().b = values;
        setHeight(multiple.slot() + Math.max(values, 0));
    }

    /**
     * Pops the top value into the target. The target's table and key are popped too if they lie directly below the
     * value.
     */
    Instruction store(Operand target) {
        if (target instanceof Operand.Indexed indexed) {
            return storeInTable(Op.SET_INDEX, indexed.slot(), 2, indexed.table());
        } else if (target instanceof Operand.Field field) {
            Instruction store = storeInTable(Op.SET_FIELD, field.slot(), 1, field.table());
            store.constant = field.key();
            return store;
        }
        Operand.Named named = (Operand.Named) target;
        Instruction store = emit(named.set(), named.index(), 0);
        store.constant = named.variable().name();
        return store;
    }

    private Instruction storeInTable(Op op, int slot, int ownValues, Variable table) {
        int remaining = height - 1 == slot + ownValues ? slot : height - 1;
        Instruction instruction = emit(op, slot, remaining, List.of(table));
        height = remaining;
        return instruction;
    }
}
