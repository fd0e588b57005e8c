/**
 * The clients of one node that wait in blocking commands. A client that takes elements gets a ticket in the replicated
 * state, so that a push serves it at once. Without a ticket, its command is tried again whenever an event says that a
 * key may have something.
 *
 * <p>One event loop owns all of this state, and sends all attempts in the order of their start.
 *
 * <p>Begin at {@link Waiters}.
 */
@NullMarked
package io.quorate.kv.resp.blocking;

import org.jspecify.annotations.NullMarked;
