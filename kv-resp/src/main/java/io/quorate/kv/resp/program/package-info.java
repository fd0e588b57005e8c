/**
 * The commands that run in the state machine. All replicas must agree on their effects, replies and
 * limits, so any change of behaviour needs a new {@code RespVersion}.
 */
@NullMarked
package io.quorate.kv.resp.program;

import org.jspecify.annotations.NullMarked;
