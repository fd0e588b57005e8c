/**
 * Lua's values, and the budget that limits their memory.
 *
 * <p>A value is {@link io.quorate.kv.lua.value.Nil#NIL}, a {@code Boolean}, a {@code Double}, a {@code String} with one
 * byte in each character (ISO 8859-1), or a {@link io.quorate.kv.lua.value.LuaObject}. It is never {@code null}.
 *
 * <p>Begin at {@link Values}.
 *
 * <ul>
 *   <li>Tables, strings and numbers: {@link LuaTable}, {@code HashPart}, {@link Buffer}, {@link NumberParser},
 *       {@link NumberFormat}.
 *   <li>Limits: {@link ScriptBudget} bounds steps, memory and depth, and {@link Census} adds up the reachable memory.
 *   <li>Errors: {@link LuaError}, {@link MemoryLimitException}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.lua.value;

import org.jspecify.annotations.NullMarked;
