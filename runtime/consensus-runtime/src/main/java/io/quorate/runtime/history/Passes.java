package io.quorate.runtime.history;

import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.Incarnations;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The peers whose envelopes are delivered. One thread changes them; any thread may ask. */
final class Passes {

    /**
     * The permission for one peer.
     *
     * @param presented what the peer's transport presents in its handshake
     * @param isFull false if only messages of the boot handshake may pass
     * @param isUndisputed false if another node has used the peer's ID since. That stops all envelopes of a transport
     *     which cannot tell the two apart
     */
    private record Pass(UUID presented, boolean isFull, boolean isUndisputed) {}

    private final Map<NodeId, Pass> passes = new ConcurrentHashMap<>();

    /**
     * Whether to deliver an envelope.
     *
     * @param presented what its sender presented; null if the transport does not tell
     */
    boolean admit(Envelope envelope, @Nullable UUID presented) {
        Pass pass = passes.get(envelope.from());
        return pass != null
                && (presented == null ? pass.isUndisputed : presented.equals(pass.presented))
                && (pass.isFull || Incarnations.isHandshake(envelope));
    }

    void grant(NodeId peer, UUID presented, boolean isFull) {
        passes.put(peer, new Pass(presented, isFull, true));
    }

    /** Refuses one sender. A pass for another sender with the same node ID stays. */
    void refuse(NodeId peer, UUID presented) {
        passes.computeIfPresent(
                peer,
                (_, pass) -> presented.equals(pass.presented) ? null : new Pass(pass.presented, pass.isFull, false));
    }
}
