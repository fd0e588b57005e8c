package io.quorate.runtime.support;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A prompt listener that also wants to know what the sender presented in its handshake. */
@FunctionalInterface
public interface PromptListener extends EnvelopeListener {

    @Override
    void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented);

    @Override
    default void onEnvelope(Channel channel, Envelope envelope) {
        onEnvelope(channel, envelope, null);
    }

    @Override
    default boolean isPrompt() {
        return true;
    }

    /** This listener, with an action for {@link #onPeerDown}. */
    default PromptListener withPeerDown(Consumer<NodeId> action) {
        return new PromptListener() {
            @Override
            public void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
                PromptListener.this.onEnvelope(channel, envelope, presented);
            }

            @Override
            public void onPeerDown(NodeId peer) {
                action.accept(peer);
            }
        };
    }
}
