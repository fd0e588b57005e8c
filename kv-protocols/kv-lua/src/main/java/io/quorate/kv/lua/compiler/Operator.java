package io.quorate.kv.lua.compiler;

import org.jspecify.annotations.Nullable;

/**
 * A binary operator with its left and right priority, as in Lua's own parser. It binds its left operand more tightly
 * than operators with a priority below {@code left}, and its right operand includes operators with a priority above
 * {@code right}.
 */
record Operator(Op op, int left, int right) {

    static final int UNARY_PRIORITY = 8;

    static @Nullable Operator of(Token token) {
        return switch (token) {
            case OR -> new Operator(Op.OR, 1, 1);
            case AND -> new Operator(Op.AND, 2, 2);
            case EQUAL -> new Operator(Op.EQUAL, 3, 3);
            case NOT_EQUAL -> new Operator(Op.NOT_EQUAL, 3, 3);
            case LESS -> new Operator(Op.LESS, 3, 3);
            case LESS_OR_EQUAL -> new Operator(Op.LESS_OR_EQUAL, 3, 3);
            case GREATER -> new Operator(Op.GREATER, 3, 3);
            case GREATER_OR_EQUAL -> new Operator(Op.GREATER_OR_EQUAL, 3, 3);
            case TWO_DOTS -> new Operator(Op.CONCATENATE, 5, 5);
            case PLUS -> new Operator(Op.ADD, 6, 6);
            case MINUS -> new Operator(Op.SUBTRACT, 6, 6);
            case STAR -> new Operator(Op.MULTIPLY, 7, 7);
            case SLASH -> new Operator(Op.DIVIDE, 7, 7);
            case PERCENT -> new Operator(Op.MODULO, 7, 7);
            case CARET -> new Operator(Op.POWER, 10, 9);
            default -> null;
        };
    }
}
