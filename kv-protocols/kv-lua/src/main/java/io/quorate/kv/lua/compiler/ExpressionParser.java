package io.quorate.kv.lua.compiler;

import static io.quorate.kv.lua.value.Nil.NIL;

import java.util.ArrayList;
import java.util.List;

/** Compiles the expressions of one function. */
final class ExpressionParser {

    /** A table constructor stores its list items in batches of this size, which keeps the stack small. */
    private static final int LIST_PORTION = 50;

    private final Lexer lexer;
    private final FunctionBuilder function;

    ExpressionParser(Lexer lexer, FunctionBuilder function) {
        this.lexer = lexer;
        this.function = function;
    }

    Operand expression() {
        return expression(0);
    }

    /** Compiles an expression list. It pushes all expressions but the last, and returns the last. */
    Operand list() {
        Operand last = expression(0);
        while (lexer.accept(Token.COMMA)) {
            function.push(last);
            last = expression(0);
        }
        return last;
    }

    private Operand expression(int priority) {
        lexer.enterLevel();
        Operand left = switch (lexer.token()) {
            case NOT -> unary(Op.NOT);
            case MINUS -> unary(Op.NEGATE);
            case HASH -> unary(Op.LENGTH);
            default -> simple();
        };
        for (Operator operator = Operator.of(lexer.token());
                operator != null && operator.left() > priority;
                operator = Operator.of(lexer.token())) {
            binary(left, operator);
            left = Operand.Pushed.COMPUTED;
        }
        lexer.leaveLevel();
        return left;
    }

    private Operand unary(Op op) {
        lexer.advance();
        Operand operand = expression(Operator.UNARY_PRIORITY);
        if (op == Op.NEGATE
                && operand instanceof Operand.Constant constant
                && constant.value() instanceof Double number) {
            return new Operand.Constant(-number);
        }
        function.emit(op, 0, 0, List.of(function.push(operand)));
        return Operand.Pushed.COMPUTED;
    }

    private void binary(Operand left, Operator operator) {
        lexer.advance();
        List<Variable> origins = new ArrayList<>();
        origins.add(function.push(left));
        int slot = function.height() - 1;
        if (operator.op() == Op.AND || operator.op() == Op.OR) {
            Instruction jump = function.emit(operator.op(), 0, 0);
            function.push(expression(operator.right()));
            function.land(jump);
            return;
        }
        do {
            origins.add(function.push(expression(operator.right())));
        } while (operator.op() == Op.CONCATENATE && lexer.accept(Token.TWO_DOTS));
        function.emit(operator.op(), slot, 0, origins);
        function.setHeight(slot + 1);
    }

    private Operand simple() {
        int line = lexer.line();
        return switch (lexer.token()) {
            case NUMBER, STRING -> constant(lexer.value());
            case NIL -> constant(NIL);
            case TRUE -> constant(true);
            case FALSE -> constant(false);
            case OPEN_BRACE -> constructor();
            case THREE_DOTS -> {
                Operand varargs = function.varargs();
                lexer.advance();
                yield varargs;
            }
            case FUNCTION -> {
                lexer.advance();
                yield functionBody(false, line);
            }
            default -> suffixed();
        };
    }

    private Operand constant(Object value) {
        lexer.advance();
        return new Operand.Constant(value);
    }

    /** Compiles parameters and a body, and pushes the function. */
    Operand functionBody(boolean isMethod, int line) {
        Prototype prototype = new StatementParser(lexer, function).function(isMethod, line);
        function.emit(Op.CLOSURE, 0, 0).constant = prototype;
        return Operand.Pushed.COMPUTED;
    }

    /** Compiles a name or a parenthesized expression, with any field accesses, indexes and calls after it. */
    Operand suffixed() {
        Operand operand = primary();
        while (true) {
            switch (lexer.token()) {
                case DOT -> operand = field(operand);
                case OPEN_BRACKET -> operand = index(function.push(operand));
                case COLON -> operand = call(method(operand), 2);
                case OPEN_PAREN, OPEN_BRACE, STRING -> operand = call(function.push(operand), 1);
                default -> {
                    return operand;
                }
            }
        }
    }

    private Operand primary() {
        int line = lexer.line();
        if (lexer.token() == Token.NAME) {
            return function.resolve(lexer.expectName());
        } else if (!lexer.accept(Token.OPEN_PAREN)) {
            throw lexer.error("unexpected symbol");
        }
        Operand inner = expression(0);
        lexer.expectClosing(Token.CLOSE_PAREN, Token.OPEN_PAREN, line);
        return new Operand.Pushed(function.push(inner));
    }

    /** Compiles a dot or a colon, and the field name after it. */
    Operand field(Operand table) {
        Variable origin = function.push(table);
        lexer.advance();
        return new Operand.Field(function.height() - 1, origin, lexer.expectName());
    }

    private Operand index(Variable table) {
        int slot = function.height() - 1;
        lexer.advance();
        Operand key = expression(0);
        if (key instanceof Operand.Constant constant) {
            lexer.expect(Token.CLOSE_BRACKET);
            return new Operand.Field(slot, table, constant.value());
        }
        function.push(key);
        lexer.expect(Token.CLOSE_BRACKET);
        return new Operand.Indexed(slot, table);
    }

    private Variable method(Operand object) {
        lexer.advance();
        String name = lexer.expectName();
        function.emit(Op.GET_METHOD, 0, 0, List.of(function.push(object))).constant = name;
        return new Variable("method", name);
    }

    /**
     * Compiles the arguments of a call. {@code pushed} values are on the stack already: the function, and the object if
     * it is a method call.
     */
    private Operand call(Variable callee, int pushed) {
        int slot = function.height() - pushed;
        int line = lexer.line();
        if (lexer.token() == Token.STRING || lexer.token() == Token.OPEN_BRACE) {
            function.push(lexer.token() == Token.STRING ? constant(lexer.value()) : constructor());
        } else if (lexer.token() != Token.OPEN_PAREN) {
            throw lexer.error("function arguments expected");
        } else if (line != lexer.previousLine()) {
            throw lexer.error("ambiguous syntax (function call x new statement)");
        } else {
            lexer.advance();
            if (lexer.token() != Token.CLOSE_PAREN) {
                function.pushAll(list());
            }
            lexer.expectClosing(Token.CLOSE_PAREN, Token.OPEN_PAREN, line);
        }
        Instruction call = function.emit(Op.CALL, slot, 0, List.of(callee));
        call.line = line;
        return new Operand.Multiple(slot, call);
    }

    private Operand constructor() {
        int line = lexer.line();
        int slot = function.height();
        function.emit(Op.NEW_TABLE, 0, 0);
        lexer.advance();
        int stored = 0;
        boolean hasMore = true;
        boolean hasUnstored = false;
        while (hasMore && lexer.token() != Token.CLOSE_BRACE) {
            if (function.height() - slot > LIST_PORTION) {
                stored += storeList(slot, stored);
            }
            Operand item = isAtKey() ? null : expression(0);
            if (item == null) {
                keyedEntry(slot);
            }
            hasMore = lexer.accept(Token.COMMA) || lexer.accept(Token.SEMICOLON);
            if (item != null) {
                hasUnstored = true;
                if (lexer.token() == Token.CLOSE_BRACE) {
                    function.pushAll(item);
                } else {
                    function.push(item);
                }
            }
        }
        lexer.expectClosing(Token.CLOSE_BRACE, Token.OPEN_BRACE, line);
        if (hasUnstored) {
            storeList(slot, stored);
        }
        return Operand.Pushed.COMPUTED;
    }

    private boolean isAtKey() {
        return lexer.token() == Token.OPEN_BRACKET || (lexer.token() == Token.NAME && lexer.isFollowedByAssign());
    }

    private void keyedEntry(int tableSlot) {
        if (lexer.accept(Token.OPEN_BRACKET)) {
            function.push(expression(0));
            lexer.expect(Token.CLOSE_BRACKET);
        } else {
            function.push(new Operand.Constant(lexer.expectName()));
        }
        lexer.expect(Token.ASSIGN);
        function.push(expression(0));
        function.emit(Op.SET_ENTRY, tableSlot, 0);
    }

    private int storeList(int tableSlot, int stored) {
        int items = function.height() - tableSlot - 1;
        function.emit(Op.SET_LIST, tableSlot, stored + 1);
        function.setHeight(tableSlot + 1);
        return items;
    }
}
