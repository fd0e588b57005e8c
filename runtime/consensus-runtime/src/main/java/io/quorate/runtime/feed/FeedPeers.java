package io.quorate.runtime.feed;

import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import java.util.function.Supplier;

/**
 * How a feed reaches the other members of its group.
 *
 * @param lanes those of the calls
 * @param transport has the budget of transfers
 */
public record FeedPeers(NodeId self, Supplier<Membership> members, PeerCalls calls, Lanes lanes, Transport transport) {}
