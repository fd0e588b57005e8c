/**
 * Runs compiled Lua. A call from Lua to Lua uses no Java stack, since call frames are heap objects. Only a call that
 * passes through Java, such as {@code pcall} or a metamethod, recurses in Java, and counts against the budget's depth
 * limit.
 *
 * <p>Begin at {@link Machine}, which is one run of a script.
 *
 * <ul>
 *   <li>Executing: {@code Interpreter}, and {@code FastPath} for the simple instructions; {@link Operators},
 *       {@link RoundedMath}.
 *   <li>Stacks: {@link Coroutine}, {@code LuaFrame}.
 *   <li>Functions: a {@code Closure} is written in Lua, and a {@link Builtin} in Java, with its arguments in a
 *       {@link Call}.
 *   <li>Upgrades: {@link LuaFix} names the corrections of results.
 * </ul>
 */
@NullMarked
package io.quorate.kv.lua.vm;

import org.jspecify.annotations.NullMarked;
