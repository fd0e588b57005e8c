/**
 * The contract of programs: replicated functions that run in the key-value state machine.
 *
 * <p>Begin at {@link KvProgram}, and at the {@link ProgramContext} that each run gets.
 *
 * <ul>
 *   <li>Data: {@link Keyspace}, {@link ProgramTable}, {@link PlainTable}, {@link Scan}.
 *   <li>Limits and checks: {@link Work}, {@link CallLimits}, {@link Growth}, {@link Invariant}.
 *   <li>Events at a node: {@link ProgramListener}, {@link KeyListener}, {@link TableListener}, {@link EarlyListener}.
 *   <li>For front ends: {@link BatchProgram}, {@link PinnedPrograms}.
 *   <li>Installed programs: {@link Programs}, and the program {@link TimeToLive}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.program;

import org.jspecify.annotations.NullMarked;
