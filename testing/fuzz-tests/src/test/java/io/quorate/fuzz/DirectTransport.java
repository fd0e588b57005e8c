package io.quorate.fuzz;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A transport without a network, which hands a peer's envelopes straight to its listeners. */
public final class DirectTransport implements Transport {

    private final Map<Integer, EnvelopeListener> listeners = new HashMap<>();
    private final List<Envelope> sent = new ArrayList<>();

    public void receive(int group, int kind, Bytes payload) {
        listeners
                .get(group)
                .onEnvelope(
                        Channel.MESSAGES,
                        new Envelope(Samples.CLUSTER, group, 0, Samples.PEER, Samples.SELF, kind, payload));
    }

    public List<Envelope> sent() {
        return sent;
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        listeners.put(group, listener);
    }

    @Override
    public void unlisten(int group) {
        listeners.remove(group);
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return sent.add(envelope);
    }

    @Override
    public int payloadBytesMax() {
        return 1 << 20;
    }

    @Override
    public String address() {
        return "direct";
    }

    @Override
    public List<PeerLink> links() {
        return List.of();
    }

    @Override
    public void updatePeers(List<Member> members) {}

    @Override
    public void start() {}

    @Override
    public void close() {}
}
