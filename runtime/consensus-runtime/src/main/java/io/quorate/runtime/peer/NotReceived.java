package io.quorate.runtime.peer;

import io.quorate.api.NodeId;

/** The leader has not delivered; another attempt of the {@link Rejoin} may succeed. */
public final class NotReceived extends RuntimeException {

    private static final long serialVersionUID = 1;

    public NotReceived(String reason) {
        super(reason);
    }

    /** For a call to {@code peer} that has failed. */
    public static NotReceived from(NodeId peer, Throwable failure) {
        return new NotReceived(
                "node " + peer + ": " + PeerCalls.errorOf(failure).message());
    }
}
