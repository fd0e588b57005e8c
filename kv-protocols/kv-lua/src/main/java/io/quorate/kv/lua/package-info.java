/**
 * A deterministic interpreter of Lua 5.1, with limits.
 *
 * <p>The subpackage {@code compiler} turns source text into instructions, and {@code vm} runs them. {@code value} has
 * the values and the limits, and {@code library} the standard libraries.
 */
@NullMarked
package io.quorate.kv.lua;

import org.jspecify.annotations.NullMarked;
