package io.quorate.transport.inmemory;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A group's listener, with a lock for each channel that is held while it is called. */
final class Listening {

    private static final Logger LOG = LoggerFactory.getLogger(Listening.class);

    private final EnvelopeListener listener;
    private final Object messages = new Object();
    private final Object bulk = new Object();
    private volatile boolean ended;

    Listening(EnvelopeListener listener) {
        this.listener = listener;
    }

    /** Calls the listener, and returns whether it accepted the envelope. */
    boolean deliver(Channel channel, Envelope envelope, UUID presented) {
        synchronized (channel == Channel.BULK ? bulk : messages) {
            if (ended) {
                return false;
            }
            try {
                listener.onEnvelope(channel, envelope, presented);
                return true;
            } catch (RuntimeException e) {
                LOG.warn("node {} failed to process an envelope", envelope.to(), e);
                return false;
            }
        }
    }

    void onPeerDown(NodeId peer) {
        synchronized (messages) {
            if (!ended) {
                listener.onPeerDown(peer);
            }
        }
    }

    /** Prevents new calls of the listener, and waits for those in progress on other threads. */
    void end() {
        synchronized (messages) {
            ended = true;
        }
        synchronized (bulk) {
            ended = true;
        }
    }
}
