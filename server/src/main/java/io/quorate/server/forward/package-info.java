/**
 * Passes calls from a follower to its leader: those that only the leader serves, and reads while the follower is
 * behind.
 *
 * <p>Begin at {@link ForwardingService}. {@link PeerForwarding} carries the calls over the peer transport, as
 * {@link ForwardedCalls}.
 */
@NullMarked
package io.quorate.server.forward;

import org.jspecify.annotations.NullMarked;
