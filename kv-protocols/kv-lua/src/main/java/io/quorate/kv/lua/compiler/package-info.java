/**
 * Compiles Lua 5.1 to the instructions of a stack machine, in one pass and without a syntax tree. Chains of operators,
 * calls and field accesses are parsed in loops. Only nested constructs need recursion, and its depth is limited.
 *
 * <p>Begin at {@link Prototype#compile}.
 *
 * <ul>
 *   <li>Reading: {@code Lexer}, {@code Token}, {@link Source}.
 *   <li>Parsing: {@code StatementParser}, {@code ExpressionParser}, {@code Operand}, {@code Operator}.
 *   <li>Emitting: {@code FunctionBuilder}, {@link Instruction}, {@link Op}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.lua.compiler;

import org.jspecify.annotations.NullMarked;
