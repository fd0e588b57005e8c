package io.quorate.kv.lua.compiler;

import static io.quorate.kv.lua.value.Nil.NIL;

import java.util.List;

/** An {@link Op} with its operands. It does not change once its function is compiled. */
public final class Instruction {

    /** A count of values that means all available values. */
    public static final int ALL = -1;

    Op op;
    int a;
    int b;
    int line;
    Object constant = NIL;
    List<Variable> origins = List.of();

    Instruction(Op op, int a, int b, int line) {
        this.op = op;
        this.a = a;
        this.b = b;
        this.line = line;
    }

    public Op op() {
        return op;
    }

    public int a() {
        return a;
    }

    public int b() {
        return b;
    }

    public int line() {
        return line;
    }

    public Object constant() {
        return constant;
    }

    /** The variable that an operand came from. Operands are numbered from 0. */
    public Variable origin(int operand) {
        return operand < origins.size() ? origins.get(operand) : Variable.NONE;
    }
}
