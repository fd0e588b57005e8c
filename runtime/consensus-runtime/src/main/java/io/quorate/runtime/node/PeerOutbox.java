package io.quorate.runtime.node;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.support.Burst;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects what the groups send to one peer during a {@link Burst}, and sends it at the end in {@link Bundle}s.
 * Thread-safe.
 *
 * <p>Invariant: the messages leave in the order of their addition.
 */
final class PeerOutbox {

    private static final Logger LOG = LoggerFactory.getLogger(PeerOutbox.class);

    /** A larger message travels alone. */
    private static final int BUNDLE_BYTES_MAX = 64 << 10;

    private final ClusterId cluster;
    private final NodeId self;
    private final NodeId peer;
    private final Transport transport;
    private final Runnable flush = this::flush;

    // The following fields are guarded by this.
    private List<GroupMessage> unsent = new ArrayList<>();
    private boolean isSending;

    PeerOutbox(ClusterId cluster, NodeId self, NodeId peer, Transport transport) {
        this.cluster = cluster;
        this.self = self;
        this.peer = peer;
        this.transport = transport;
    }

    /** Every thread that adds a message also flushes, so none waits for another thread's burst. */
    void add(GroupMessage message) {
        synchronized (this) {
            unsent.add(message);
        }
        Burst.wake(flush);
    }

    private void flush() {
        for (List<GroupMessage> taken = take(); !taken.isEmpty(); taken = take()) {
            try {
                sendAll(taken);
            } finally {
                synchronized (this) {
                    isSending = false;
                }
            }
        }
    }

    /** Takes nothing while another thread sends, which looks for more afterwards. */
    private synchronized List<GroupMessage> take() {
        if (isSending || unsent.isEmpty()) {
            return List.of();
        }
        List<GroupMessage> taken = unsent;
        unsent = new ArrayList<>();
        isSending = true;
        return taken;
    }

    private void sendAll(List<GroupMessage> messages) {
        int bytesMax = Math.min(BUNDLE_BYTES_MAX, transport.payloadBytesMax());
        int first = 0;
        long bytes = Bundle.sizeOf(messages.get(0));
        for (int next = 1; next < messages.size(); next++) {
            int size = Bundle.sizeOf(messages.get(next));
            if (bytes + size > bytesMax) {
                send(messages.subList(first, next));
                first = next;
                bytes = 0;
            }
            bytes += size;
        }
        send(messages.subList(first, messages.size()));
    }

    /** The thread may be at work for another group, which a failure must not stop. */
    private void send(List<GroupMessage> together) {
        try {
            transport.send(
                    Channel.MESSAGES,
                    together.size() == 1
                            ? together.get(0).toEnvelope(cluster, self, peer)
                            : new Envelope(
                                    cluster, ReservedGroups.HOSTED_BUNDLES, 0, self, peer, 0, Bundle.encode(together)));
        } catch (RuntimeException e) {
            LOG.warn("{} messages for node {} are lost", together.size(), peer, e);
        }
    }
}
