package io.quorate.runtime.dual;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Gives one listener what two transports deliver, with the guarantees of one. Thread-safe. */
final class MergedListener {

    private final EnvelopeListener listener;
    private final Routes routes;

    /** The senders whose envelopes the listener is handling, on each channel. */
    private final Set<NodeId> inMessages = ConcurrentHashMap.newKeySet();

    private final Set<NodeId> inBulk = ConcurrentHashMap.newKeySet();

    /** For the peers that were reported as down since their last envelope, the lost connection. */
    private final Map<NodeId, Long> reported = new ConcurrentHashMap<>();

    MergedListener(EnvelopeListener listener, Routes routes) {
        this.listener = listener;
        this.routes = routes;
    }

    /** The listener to give to one of the transports. */
    EnvelopeListener at(Transport transport) {
        return new EnvelopeListener() {
            @Override
            public void onEnvelope(Channel channel, Envelope envelope) {
                onEnvelope(channel, envelope, null);
            }

            @Override
            public void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
                routes.find(envelope.from()).ifPresent(route -> route.onHeard(transport));
                deliver(channel, envelope, presented);
            }

            @Override
            public void onPeerDown(NodeId peer) {
                reportIfDown(peer, transport);
            }

            @Override
            public boolean isPrompt() {
                return listener.isPrompt();
            }
        };
    }

    /**
     * Deliveries can meet only just after the sender has left a failed link. The later one is then dropped: if it
     * waited, a listener that ends itself would wait for it in turn.
     */
    private void deliver(Channel channel, Envelope envelope, @Nullable UUID presented) {
        Set<NodeId> inside = channel == Channel.BULK ? inBulk : inMessages;
        NodeId from = envelope.from();
        if (!inside.add(from)) {
            routes.find(from).ifPresent(Route::onDropped);
            return;
        }
        try {
            reported.remove(from);
            listener.onEnvelope(channel, envelope, presented);
        } finally {
            inside.remove(from);
        }
    }

    /**
     * The transport that has carried the peer's envelopes is believed at once, as if it were alone: the other may
     * notice later, or never report. If the peer lives, its next envelope shows that.
     */
    private void reportIfDown(NodeId peer, Transport reporter) {
        routes.follow();
        Route route = routes.find(peer).orElse(null);
        if (route != null && (route.wasLastHeardOver(reporter) || !route.isConnected())) {
            Long lost = route.connects();
            if (!lost.equals(reported.put(peer, lost))) {
                listener.onPeerDown(peer);
            }
        }
    }
}
