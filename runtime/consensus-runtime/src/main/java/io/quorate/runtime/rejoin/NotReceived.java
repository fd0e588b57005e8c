package io.quorate.runtime.rejoin;

import io.quorate.api.NodeId;
import io.quorate.runtime.peer.PeerCalls;

/** The leader has not delivered; another attempt of the {@link Rejoin} may succeed. */
final class NotReceived extends RuntimeException {

    private static final long serialVersionUID = 1;

    NotReceived(String reason) {
        super(reason);
    }

    /** For a call to {@code peer} that has failed. */
    static NotReceived from(NodeId peer, Throwable failure) {
        return new NotReceived(
                "node " + peer + ": " + PeerCalls.errorOf(failure).message());
    }
}
