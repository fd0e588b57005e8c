/**
 * Passes the calls that only the leader serves from a follower to that leader.
 *
 * <p>Begin at {@link ForwardingService}. {@link PeerForwarding} carries the calls over the peer
 * transport.
 */
@NullMarked
package io.quorate.server.forward;

import org.jspecify.annotations.NullMarked;
