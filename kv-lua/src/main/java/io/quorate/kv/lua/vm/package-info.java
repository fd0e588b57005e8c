/**
 * Runs compiled Lua. A call from Lua to Lua uses no Java stack, since call frames are heap objects.
 * Only a call that passes through Java, such as {@code pcall} or a metamethod, recurses in Java,
 * and counts against the budget's depth limit.
 */
@NullMarked
package io.quorate.kv.lua.vm;

import org.jspecify.annotations.NullMarked;
