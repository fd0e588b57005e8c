package io.quorate.support;

import io.quorate.api.NodeId;

/**
 * An engine that is told of the commands that followers forward above it, so that these can end after one round trip.
 * Only speed depends on the hints. Any thread may give them. Internal.
 *
 * @hidden
 */
public interface ForwardingHints {

    /**
     * Says that a caller waits for a command that this replica forwards to its leader.
     *
     * @return whether this replica may apply the command well before the leader's answer arrives. It then does so
     *     without a delay
     */
    boolean awaitForwarded();

    /** The leader's side of {@link #awaitForwarded}. Call it before the command is proposed. */
    void onForwardedBy(NodeId peer);
}
