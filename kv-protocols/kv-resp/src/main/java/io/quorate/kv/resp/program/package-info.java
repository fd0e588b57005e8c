/**
 * The replicated half of the Redis protocol: this package and its subpackages run in the state machine. All replicas
 * must agree on every effect, reply and charge, so a change of behaviour needs a
 * {@link io.quorate.kv.resp.program.data.Fix}, and a new command needs a new {@code RespVersion}.
 *
 * <p>Begin at {@link io.quorate.kv.resp.program.RespProgram}. {@code data} has the stored keys, {@code wire} has
 * requests and replies, and each other subpackage has a group of commands.
 *
 * <ul>
 *   <li>A call: {@code UnitRunner} executes each {@link Unit} to a {@link UnitResult}, and {@code IsolatedUnits} keeps
 *       a unit that exceeds a limit from affecting others.
 *   <li>Limits: {@link UnitBudget}, {@code CallBudget}, {@code HeapTurn}. {@link LargeUnit} carries large requests and
 *       replies.
 *   <li>Judging a call: {@code AddingCommands}, {@code DestructiveRequests}.
 *   <li>Commands by type, such as {@code string.StringCommands} and {@code hash.HashCommands}: {@code string},
 *       {@code hash}, {@code list}, {@code set}, {@code zset}, {@code stream}, {@code geo}, {@code hyperloglog}.
 *   <li>Other commands: {@code key}, {@code sort}, {@code dump}, {@code script}, {@code setting}, {@code pubsub},
 *       {@code blocking}, {@code tracking}, {@code roster}.
 * </ul>
 */
@NullMarked
package io.quorate.kv.resp.program;

import org.jspecify.annotations.NullMarked;
