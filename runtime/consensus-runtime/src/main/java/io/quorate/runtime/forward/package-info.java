/**
 * How a follower passes work to its leader over the peer transport. Internal.
 *
 * <p>{@code ForwardedCalls} carries the commands that need not belong to a session, such as those
 * of the key-value server.
 */
@NullMarked
package io.quorate.runtime.forward;

import org.jspecify.annotations.NullMarked;
