package io.quorate.kv.lua.compiler;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.Census;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiles the statements of one function. Between statements, the stack holds only the function's local variables. */
final class StatementParser {

    /**
     * A loop that is being compiled: the stack height after the loop, and its break jumps that still need their target.
     */
    private record Loop(int height, List<Instruction> breaks) {}

    private final Lexer lexer;
    private final FunctionBuilder function;
    private final ExpressionParser expressions;
    private final Deque<Loop> loops = new ArrayDeque<>();

    StatementParser(Lexer lexer, @Nullable FunctionBuilder enclosing) {
        this.lexer = lexer;
        this.function = new FunctionBuilder(lexer, enclosing);
        this.expressions = new ExpressionParser(lexer, function);
    }

    /** Compiles a whole text as a function. */
    Prototype chunk() {
        function.allowExtras();
        statements();
        lexer.expect(Token.END_OF_TEXT);
        return function.build();
    }

    /** Compiles a function from its parameters to its end. */
    Prototype function(boolean isMethod, int line) {
        if (isMethod) {
            function.addParameter("self");
        }
        lexer.expect(Token.OPEN_PAREN);
        if (lexer.token() != Token.CLOSE_PAREN) {
            parameters();
        }
        lexer.expect(Token.CLOSE_PAREN);
        statements();
        lexer.expectClosing(Token.END, Token.FUNCTION, line);
        return function.build();
    }

    private void parameters() {
        do {
            if (lexer.accept(Token.THREE_DOTS)) {
                function.allowExtras();
                return;
            } else if (lexer.token() != Token.NAME) {
                throw lexer.error("<name> or '...' expected");
            }
            function.addParameter(lexer.expectName());
        } while (lexer.accept(Token.COMMA));
    }

    private void block() {
        int height = function.height();
        statements();
        function.truncate(height);
    }

    private void statements() {
        lexer.enterLevel();
        boolean isLast = false;
        while (!isLast && !isAtBlockEnd()) {
            isLast = lexer.token() == Token.RETURN || lexer.token() == Token.BREAK;
            statement();
            lexer.accept(Token.SEMICOLON);
        }
        lexer.leaveLevel();
    }

    private boolean isAtBlockEnd() {
        return switch (lexer.token()) {
            case ELSE, ELSEIF, END, UNTIL, END_OF_TEXT -> true;
            default -> false;
        };
    }

    private void statement() {
        int line = lexer.line();
        switch (lexer.token()) {
            case IF -> ifStatement(line);
            case WHILE -> whileLoop(line);
            case REPEAT -> repeatLoop(line);
            case FOR -> forLoop(line);
            case FUNCTION -> functionStatement(line);
            case LOCAL -> localStatement();
            case RETURN -> returnStatement();
            case BREAK -> breakStatement();
            case DO -> {
                lexer.advance();
                block();
                lexer.expectClosing(Token.END, Token.DO, line);
            }
            default -> callOrAssignment();
        }
    }

    private Instruction condition() {
        function.push(expressions.expression());
        return function.emit(Op.JUMP_IF_FALSE, 0, 0);
    }

    private void ifStatement(int line) {
        List<Instruction> exits = new ArrayList<>();
        do {
            lexer.advance();
            Instruction skip = condition();
            lexer.expect(Token.THEN);
            block();
            if (lexer.token() == Token.ELSE || lexer.token() == Token.ELSEIF) {
                exits.add(function.emit(Op.JUMP, 0, 0));
            }
            function.land(skip);
        } while (lexer.token() == Token.ELSEIF);
        if (lexer.accept(Token.ELSE)) {
            block();
        }
        exits.forEach(function::land);
        lexer.expectClosing(Token.END, Token.IF, line);
    }

    private void beginLoop() {
        lexer.advance();
        loops.push(new Loop(function.height(), new ArrayList<>()));
    }

    private void endLoop() {
        Loop loop = loops.pop();
        function.truncate(loop.height());
        loop.breaks().forEach(function::land);
    }

    private void breakStatement() {
        lexer.advance();
        Loop loop = loops.peek();
        if (loop == null) {
            throw lexer.error("no loop to break");
        }
        function.emit(Op.TRUNCATE, loop.height(), 0);
        loop.breaks().add(function.emit(Op.JUMP, 0, 0));
    }

    private void whileLoop(int line) {
        beginLoop();
        int start = function.here();
        Instruction exit = condition();
        lexer.expect(Token.DO);
        block();
        function.emit(Op.JUMP, start, 0);
        lexer.expectClosing(Token.END, Token.WHILE, line);
        function.land(exit);
        endLoop();
    }

    private void repeatLoop(int line) {
        beginLoop();
        int start = function.here();
        // The "until" condition can see the body's local variables, so they are dropped only at the
        // start of the next iteration.
        function.emit(Op.TRUNCATE, function.height(), 0);
        statements();
        lexer.expectClosing(Token.UNTIL, Token.REPEAT, line);
        condition().a = start;
        endLoop();
    }

    private void forLoop(int line) {
        beginLoop();
        String name = lexer.expectName();
        switch (lexer.token()) {
            case ASSIGN -> numericFor(name);
            case COMMA, IN -> genericFor(name);
            default -> throw lexer.error("'=' or 'in' expected");
        }
        lexer.expectClosing(Token.END, Token.FOR, line);
        endLoop();
    }

    private void numericFor(String name) {
        int slot = function.height();
        lexer.advance();
        function.push(expressions.expression());
        lexer.expect(Token.COMMA);
        function.push(expressions.expression());
        function.push(lexer.accept(Token.COMMA) ? expressions.expression() : new Operand.Constant(1.0));
        int body = forBody(Op.FOR_PREPARE, slot, List.of(name));
        function.emit(Op.FOR_TEST, body, slot);
    }

    private void genericFor(String first) {
        int slot = function.height();
        List<String> names = names(first);
        lexer.expect(Token.IN);
        int line = lexer.line();
        function.pushUpTo(expressions.list(), slot + 3);
        int body = forBody(Op.JUMP, slot, names);
        function.emit(Op.ITERATOR_PUSH, 0, slot);
        function.emit(Op.CALL, slot + 3, names.size()).line = line;
        function.emit(Op.ITERATOR_TEST, body, slot);
    }

    /**
     * Compiles the body of a {@code for} loop, preceded by a jump to the loop's test. Returns the index of the body's
     * first instruction.
     */
    private int forBody(Op entry, int slot, List<String> names) {
        for (int i = 0; i < 3; i++) {
            function.declare("(for state)");
        }
        lexer.expect(Token.DO);
        Instruction jump = function.emit(entry, 0, slot);
        int body = function.here();
        names.forEach(function::declare);
        function.setHeight(slot + 3 + names.size());
        statements();
        function.forgetLocals(slot + 3);
        function.setHeight(slot + 3);
        function.land(jump);
        return body;
    }

    private List<String> names(String first) {
        List<String> names = new ArrayList<>(List.of(first));
        while (lexer.accept(Token.COMMA)) {
            lexer.allocate(Long.BYTES);
            names.add(lexer.expectName());
        }
        return names;
    }

    private void functionStatement(int line) {
        lexer.advance();
        Operand target = function.resolve(lexer.expectName());
        boolean isMethod = false;
        while (!isMethod && (lexer.token() == Token.DOT || lexer.token() == Token.COLON)) {
            isMethod = lexer.token() == Token.COLON;
            target = expressions.field(target);
        }
        expressions.functionBody(isMethod, line);
        function.store(target).line = line;
    }

    private void localStatement() {
        lexer.advance();
        if (lexer.accept(Token.FUNCTION)) {
            String name = lexer.expectName();
            function.push(new Operand.Constant(NIL));
            function.declare(name);
            expressions.functionBody(false, lexer.line());
            function.store(function.resolve(name));
            return;
        }
        List<String> names = names(lexer.expectName());
        int height = function.height() + names.size();
        function.pushUpTo(lexer.accept(Token.ASSIGN) ? expressions.list() : new Operand.Constant(NIL), height);
        names.forEach(function::declare);
    }

    private void returnStatement() {
        lexer.advance();
        int slot = function.height();
        if (!isAtBlockEnd() && lexer.token() != Token.SEMICOLON) {
            Operand last = expressions.list();
            function.pushAll(last);
            if (last instanceof Operand.Multiple only && only.slot() == slot && only.instruction().op == Op.CALL) {
                only.instruction().op = Op.TAIL_CALL;
            }
        }
        function.emit(Op.RETURN, slot, 0);
        function.setHeight(slot);
    }

    private void callOrAssignment() {
        int height = function.height();
        Operand first = expressions.suffixed();
        if (first instanceof Operand.Multiple call) {
            function.take(call, 0);
            return;
        }
        Deque<Operand> targets = new ArrayDeque<>();
        targets.push(assignable(first));
        while (lexer.accept(Token.COMMA)) {
            lexer.allocate(2 * Census.VALUE_BYTES);
            targets.push(assignable(expressions.suffixed()));
        }
        lexer.expect(Token.ASSIGN);
        int valuesEnd = function.height() + targets.size();
        function.pushUpTo(expressions.list(), valuesEnd);
        targets.forEach(function::store);
        function.truncate(height);
    }

    private Operand assignable(Operand target) {
        if (target instanceof Operand.Pushed || target instanceof Operand.Multiple) {
            throw lexer.error("syntax error");
        }
        return target;
    }
}
