/**
 * The replicated half of the Redis protocol: this package and its subpackages run in the state
 * machine. All replicas must agree on every effect, reply and charge, so a change of behaviour
 * needs a {@link io.quorate.kv.resp.program.data.Fix}, and a new command needs a new {@code
 * RespVersion}.
 *
 * <p>Begin at {@link io.quorate.kv.resp.program.RespProgram}. {@code data} has the stored keys,
 * {@code wire} has requests and replies, and each other subpackage has a group of commands.
 */
@NullMarked
package io.quorate.kv.resp.program;

import org.jspecify.annotations.NullMarked;
