/**
 * Blocking requests, and the lines of blocked clients in the replicated state. A blocked client has a ticket in the
 * line of each of its keys. The command that fills a key runs the request of the first ticket, and stores its reply
 * until the client's front end collects it.
 *
 * <p>Begin at {@link Handover}, which serves blocked clients in the push.
 */
@NullMarked
package io.quorate.kv.resp.program.blocking;

import org.jspecify.annotations.NullMarked;
