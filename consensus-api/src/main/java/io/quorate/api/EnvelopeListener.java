package io.quorate.api;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Receives envelopes. */
@FunctionalInterface
public interface EnvelopeListener {

    /**
     * Receives an envelope, on a thread of the transport. Must not block, and must not trust the payload. If it throws,
     * the exception is logged and the envelope counts as dropped.
     */
    void onEnvelope(Channel channel, Envelope envelope);

    /**
     * Receives an envelope from a transport that knows on which connection it arrived. Only with this method can a node
     * tell a peer from a node of another cluster that has the same name and ID, so a transport should call it, and a
     * listener that wraps another should pass it on.
     *
     * @param presented the {@link Handshake#incarnation} of the sender; null if it is unknown
     */
    default void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
        onEnvelope(channel, envelope);
    }

    /**
     * Reports that a peer's connections have closed, and that a new one could not be opened, as when its process has
     * died. A transport that can tell calls it once for each outage, after the peer's last envelope. It is a hint: the
     * peer may be alive behind a broken link. Must not block, and a listener that wraps another should pass it on.
     */
    default void onPeerDown(NodeId peer) {}

    /**
     * Whether this listener always returns quickly: it never blocks, and never calls {@link Transport#close} or
     * {@link Transport#unlisten}. A transport may then call it on an I/O thread, which saves a hand-off to another
     * thread.
     */
    default boolean isPrompt() {
        return false;
    }

    /** Wraps {@code listener} to declare that it always returns quickly; see {@link #isPrompt}. */
    static EnvelopeListener prompt(EnvelopeListener listener) {
        return new EnvelopeListener() {
            @Override
            public void onEnvelope(Channel channel, Envelope envelope) {
                listener.onEnvelope(channel, envelope);
            }

            @Override
            public void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
                listener.onEnvelope(channel, envelope, presented);
            }

            @Override
            public void onPeerDown(NodeId peer) {
                listener.onPeerDown(peer);
            }

            @Override
            public boolean isPrompt() {
                return true;
            }
        };
    }
}
