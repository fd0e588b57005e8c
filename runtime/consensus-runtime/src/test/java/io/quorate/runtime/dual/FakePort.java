package io.quorate.runtime.dual;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A transport whose connections a test opens and closes, and whose envelopes it delivers. */
final class FakePort implements Transport {

    final List<Envelope> sent = new ArrayList<>();
    List<Member> peers = List.of();
    int refused;
    boolean isFull;
    int carriedBytesMax = 1_000;
    long roundTripNanos;
    TlsStatus tls = TlsStatus.NONE;
    Runnable onClose = () -> {};

    /** Runs once, between a look at the links and its return. */
    Runnable afterLook = () -> {};

    private final Map<Integer, EnvelopeListener> listeners = new HashMap<>();
    private final Set<NodeId> connected = new HashSet<>();
    private final Map<NodeId, Long> connects = new HashMap<>();

    void connect(NodeId peer) {
        connected.add(peer);
        connects.merge(peer, 1L, Long::sum);
    }

    void disconnect(NodeId peer) {
        connected.remove(peer);
    }

    EnvelopeListener listener(int group) {
        return Objects.requireNonNull(listeners.get(group));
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
    public void start() {}

    @Override
    public String address() {
        return "self:1";
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        if (connected.contains(envelope.to()) && !isFull) {
            return sent.add(envelope);
        }
        refused++;
        return false;
    }

    @Override
    public int payloadBytesMax() {
        return 100;
    }

    @Override
    public int carriedBytesMax() {
        return carriedBytesMax;
    }

    @Override
    public void updatePeers(List<Member> members) {
        peers = members;
    }

    @Override
    public List<PeerLink> links() {
        List<PeerLink> links = peers.stream().map(this::link).toList();
        Runnable once = afterLook;
        afterLook = () -> {};
        once.run();
        return links;
    }

    private PeerLink link(Member peer) {
        boolean isUp = connected.contains(peer.id());
        return new PeerLink(
                peer.id(),
                peer.address(),
                isUp,
                sent.size(),
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                connects.getOrDefault(peer.id(), 0L),
                roundTripNanos,
                isUp ? Optional.empty() : Optional.of(peer.address() + " refuses"),
                -1);
    }

    @Override
    public TlsStatus tls() {
        return tls;
    }

    @Override
    public void close() {
        onClose.run();
    }
}
