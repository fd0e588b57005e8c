package io.quorate.api;

/** Receives envelopes. */
@FunctionalInterface
public interface EnvelopeListener {

    /**
     * Receives an envelope, on a thread of the transport. Must not block, and must not trust the
     * payload. If it throws, the exception is logged and the envelope counts as dropped.
     */
    void onEnvelope(Channel channel, Envelope envelope);

    /**
     * Whether this listener always returns quickly: it never blocks, and never calls {@link
     * Transport#close} or {@link Transport#unlisten}. A transport may then call it on an I/O
     * thread, which saves a hand-off to another thread.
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
            public boolean isPrompt() {
                return true;
            }
        };
    }
}
