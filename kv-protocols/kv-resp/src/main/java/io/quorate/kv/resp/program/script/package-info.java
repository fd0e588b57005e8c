/**
 * The commands on Lua scripts. A script runs inside the {@code resp} program, as part of one unit (a command or
 * transaction): it is atomic, and gives the same result at every replica. If the script raises an error, its earlier
 * writes stay. If it exceeds a limit, the whole unit is discarded.
 *
 * <p>{@code ScriptGlobals} has the table {@code redis}. The language is in the module {@code kv-lua}.
 */
@NullMarked
package io.quorate.kv.resp.program.script;

import org.jspecify.annotations.NullMarked;
