package io.quorate.transport.inmemory;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An envelope in an inbox.
 *
 * @param channel the channel that it was sent on
 * @param envelope the receiver's own copy
 * @param presented the incarnation in the sender's handshake
 * @param queued the sender's link, in whose send queue the envelope has reserved space; null for the extra copy of a
 *     duplicated envelope
 */
record Delivery(
        Channel channel,
        Envelope envelope,
        UUID presented,
        @Nullable Link queued) {

    void leaveQueue() {
        if (queued != null) {
            queued.release(channel, envelope.payload().size());
        }
    }
}
