package io.quorate.runtime.peer;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** A transport whose envelopes a test delivers itself, to the one listener of each node. */
public record HandDelivered(
        NodeId self, Map<NodeId, EnvelopeListener> listeners, BiPredicate<Channel, Envelope> network)
        implements Transport {
    @Override
    public void listen(int group, EnvelopeListener listener) {
        listeners.put(self, listener);
    }

    @Override
    public void unlisten(int group) {
        listeners.remove(self);
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return network.test(channel, envelope);
    }

    @Override
    public void start() {}

    @Override
    public String address() {
        return "node-" + self;
    }

    @Override
    public int payloadBytesMax() {
        return 1 << 20;
    }

    @Override
    public void updatePeers(List<Member> members) {}

    @Override
    public List<PeerLink> links() {
        return List.of();
    }

    @Override
    public void close() {}
}
