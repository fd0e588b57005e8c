package io.quorate.kv.lua.vm;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.compiler.Op;
import io.quorate.kv.lua.compiler.Variable;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import org.jspecify.annotations.Nullable;

/** Lua's operators on values of any type, with their conversions, metamethods and errors. */
public final class Operators {

    private static final int METATABLE_CHAIN_MAX = 100;
    private static final int METAMETHOD_STEPS = 8;
    private static final int POWER_STEPS = 32;

    private final Machine machine;
    private final ScriptBudget budget;
    private final LuaTable stringMetatable;

    Operators(Machine machine, LuaTable stringMetatable) {
        this.machine = machine;
        this.budget = machine.budget();
        this.stringMetatable = stringMetatable;
    }

    public @Nullable LuaTable metatable(Object value) {
        if (value instanceof LuaTable table) {
            return table.metatable();
        }
        return value instanceof String ? stringMetatable : null;
    }

    /** A field of a value's metatable, or nil. */
    public Object metamethod(Object value, String name) {
        LuaTable metatable = metatable(value);
        if (metatable == null) {
            return NIL;
        }
        budget.step(METAMETHOD_STEPS);
        return metatable.field(name);
    }

    /** Evaluates {@code object[key]}. */
    public Object index(Object object, Object key) {
        Object current = object;
        for (int i = 0; i < METATABLE_CHAIN_MAX; i++) {
            Object value = current instanceof LuaTable table ? table.get(key, budget) : NIL;
            if (value != NIL) {
                return value;
            }
            Object handler = metamethod(current, "__index");
            if (handler == NIL && current instanceof LuaTable) {
                return NIL;
            } else if (handler == NIL) {
                throw typeError("index", current, i == 0 ? origin(0) : Variable.NONE);
            } else if (Machine.isFunction(handler)) {
                return Values.first(machine.call(handler, current, key));
            }
            current = handler;
        }
        throw LuaError.inOperator("loop in gettable");
    }

    /** Executes {@code object[key] = value}. */
    void assign(Object object, Object key, Object value) {
        Object current = object;
        for (int i = 0; i < METATABLE_CHAIN_MAX; i++) {
            Object handler = metamethod(current, "__newindex");
            if (current instanceof LuaTable table && (handler == NIL || table.get(key, budget) != NIL)) {
                table.put(key, value, budget);
                return;
            } else if (handler == NIL) {
                throw typeError("index", current, i == 0 ? origin(0) : Variable.NONE);
            } else if (Machine.isFunction(handler)) {
                machine.call(handler, current, key, value);
                return;
            }
            current = handler;
        }
        throw LuaError.inOperator("loop in settable");
    }

    Object arithmetic(Op op, Object left, Object right) {
        Double a = Values.asNumber(left, budget);
        Double b = Values.asNumber(right, budget);
        if (a != null && b != null) {

            budget.step(op == Op.POWER ? POWER_STEPS : 0);
            return op == Op.POWER && machine.has(LuaFix.ROUNDED_POWERS) ? RoundedMath.pow(a, b) : compute(op, a, b);
        }
        Object handler = eitherMetamethod(left, right, metamethodName(op));
        if (handler == NIL) {
            throw typeError("perform arithmetic on", a == null ? left : right, origin(a == null ? 0 : 1));
        }
        return Values.first(machine.call(handler, left, right));
    }

    static double compute(Op op, double a, double b) {
        return switch (op) {
            case ADD -> a + b;
            case SUBTRACT -> a - b;
            case MULTIPLY -> a * b;
            case DIVIDE -> a / b;
            case MODULO -> a - Math.floor(a / b) * b;
            case POWER -> power(a, b);
            case NEGATE -> -a;
            default -> throw new IllegalArgumentException(op + " is not arithmetic");
        };
    }

    /** C's {@code pow}, which differs from Java's for the bases 1 and -1. */
    public static double power(double base, double exponent) {
        return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : StrictMath.pow(base, exponent);
    }

    private static String metamethodName(Op op) {
        return switch (op) {
            case ADD -> "__add";
            case SUBTRACT -> "__sub";
            case MULTIPLY -> "__mul";
            case DIVIDE -> "__div";
            case MODULO -> "__mod";
            case POWER -> "__pow";
            default -> "__unm";
        };
    }

    Object length(Object value) {
        if (value instanceof String text) {
            return (double) text.length();
        } else if (value instanceof LuaTable table) {
            budget.step(METAMETHOD_STEPS);
            return (double) table.length();
        }
        throw typeError("get length of", value, origin(0));
    }

    boolean areEqual(Object left, Object right) {
        if (Values.areEqual(left, right, budget)) {
            return true;
        }
        Object handler = left instanceof LuaTable ? commonMetamethod(left, right, "__eq") : NIL;
        return handler != NIL && holds(handler, left, right);
    }

    /** Evaluates {@code left < right}. */
    public boolean isLess(Object left, Object right) {
        if (left instanceof Double a && right instanceof Double b) {
            return a < b;
        } else if (left instanceof String a && right instanceof String b) {
            return compare(a, b) < 0;
        }
        return holds(orderMetamethod(left, right), left, right);
    }

    boolean isLessOrEqual(Object left, Object right) {
        if (left instanceof Double a && right instanceof Double b) {
            return a <= b;
        } else if (left instanceof String a && right instanceof String b) {
            return compare(a, b) <= 0;
        }
        Object handler = commonMetamethod(left, right, "__le");
        return handler != NIL ? holds(handler, left, right) : !holds(orderMetamethod(left, right), right, left);
    }

    private int compare(String a, String b) {
        budget.stepOver(Math.min(a.length(), b.length()));
        return a.compareTo(b);
    }

    private Object orderMetamethod(Object left, Object right) {
        Object handler = commonMetamethod(left, right, "__lt");
        if (handler != NIL) {
            return handler;
        }
        String a = Values.typeName(left);
        String b = Values.typeName(right);
        throw LuaError.inOperator("attempt to compare " + (a.equals(b) ? "two " + a + " values" : a + " with " + b));
    }

    /** Replaces the values from a position on with their concatenation, from right to left. */
    void concatenate(Coroutine thread, int position) {
        while (thread.top - position > 1) {
            int first = thread.top;
            while (first > position && isText(thread.values[first - 1])) {
                first--;
            }
            Object result;
            if (thread.top - first >= 2) {
                result = join(thread.values, first, thread.top);
            } else {
                first = thread.top - 2;
                result = concatenateObjects(thread.values[first], thread.values[first + 1], first - position);
            }
            thread.values[first] = result;
            thread.top = first + 1;
        }
    }

    private String join(Object[] values, int from, int to) {
        long length = 0;
        for (int i = from; i < to; i++) {
            String text = Values.describe(values[i], budget);
            values[i] = text;
            length += text.length();
        }
        budget.allocateString(2 * length);
        StringBuilder joined = new StringBuilder(Math.toIntExact(length));
        for (int i = from; i < to; i++) {
            joined.append((String) values[i]);
        }
        return joined.toString();
    }

    private Object concatenateObjects(Object left, Object right, int leftOperand) {
        Object handler = eitherMetamethod(left, right, "__concat");
        if (handler == NIL) {
            throw isText(left)
                    ? typeError("concatenate", right, origin(leftOperand + 1))
                    : typeError("concatenate", left, origin(leftOperand));
        }
        return Values.first(machine.call(handler, left, right));
    }

    private static boolean isText(Object value) {
        return value instanceof String || value instanceof Double;
    }

    private boolean holds(Object handler, Object left, Object right) {
        return Values.isTrue(Values.first(machine.call(handler, left, right)));
    }

    private Object eitherMetamethod(Object left, Object right, String name) {
        Object handler = metamethod(left, name);
        return handler != NIL ? handler : metamethod(right, name);
    }

    private Object commonMetamethod(Object left, Object right, String name) {
        Object handler = metamethod(left, name);
        return handler != NIL && Values.areEqual(handler, metamethod(right, name), budget) ? handler : NIL;
    }

    private Variable origin(int operand) {
        return machine.thread().frame.origin(operand);
    }

    static LuaError typeError(String action, Object value, Variable origin) {
        String what = "a " + Values.typeName(value) + " value";
        if (origin.isKnown()) {
            what = origin.kind() + " '" + origin.shownName() + "' (" + what + ")";
        }
        return LuaError.inOperator("attempt to " + action + " " + what);
    }
}
