/**
 * How a follower passes work to its leader over the peer transport. Internal.
 *
 * <p>A {@link ForwardLink} carries the commands of sessions, and the calls of the key-value server.
 */
@NullMarked
package io.quorate.runtime.forward;

import org.jspecify.annotations.NullMarked;
