package io.quorate.testkit.sim;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/** The transport of one process, on the simulated network. */
final class SimTransport implements Transport {

    private static final int PAYLOAD_BYTES_MAX = 8 << 20;

    /** Connections take no time here. This leaves room for a slow message. */
    private static final Duration RECONNECT_MAX = Duration.ofMillis(300);

    private final ComputerProcess process;
    private final SimNetwork network;
    private final TreeMap<Integer, EnvelopeListener> listeners = new TreeMap<>();
    private final TreeMap<NodeId, Member> peers = new TreeMap<>();
    private Predicate<Envelope> isDropped = envelope -> false;
    private boolean running;

    SimTransport(ComputerProcess process, SimNetwork network, List<Member> members) {
        this.process = process;
        this.network = network;
        updatePeers(members);
    }

    boolean receive(Channel channel, Envelope envelope, UUID presented) {
        EnvelopeListener listener = listeners.get(envelope.group());
        if (!running || listener == null || isDropped.test(envelope)) {
            return false;
        }
        process.run(() -> listener.onEnvelope(channel, envelope, presented));
        return true;
    }

    void onPeerDown(int machine) {
        for (Member peer : List.copyOf(peers.values())) {
            if (running && process.machineOf(peer).index() == machine) {
                process.run(() -> List.copyOf(listeners.values()).forEach(listener -> listener.onPeerDown(peer.id())));
            }
        }
    }

    void dropIf(Predicate<Envelope> condition) {
        isDropped = condition;
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        if (listeners.putIfAbsent(group, listener) != null) {
            throw new IllegalStateException("group " + group + " has a listener");
        }
    }

    @Override
    public void unlisten(int group) {
        listeners.remove(group);
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public String address() {
        return process.address();
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        int bytes = envelope.payload().size();
        if (bytes > PAYLOAD_BYTES_MAX) {
            throw new ConsensusError.TooLarge("payload", bytes, PAYLOAD_BYTES_MAX).asException();
        }
        process.effect(Trace.What.SEND, bytes);
        Member peer = envelope.to().equals(process.id()) ? null : peers.get(envelope.to());
        if (!running || peer == null || !envelope.from().equals(process.id())) {
            return false;
        }
        process.onSend(envelope);
        int to = process.machineOf(peer).index();
        return network.send(process.computer().index(), to, channel, envelope, process.bootToken());
    }

    @Override
    public int payloadBytesMax() {
        return PAYLOAD_BYTES_MAX;
    }

    @Override
    public Duration reconnectMax() {
        return RECONNECT_MAX;
    }

    @Override
    public void updatePeers(List<Member> members) {
        peers.clear();
        for (Member member : members) {
            peers.put(member.id(), member);
        }
    }

    @Override
    public List<PeerLink> links() {
        List<PeerLink> links = new ArrayList<>();
        for (Member peer : peers.values()) {
            if (!peer.id().equals(process.id())) {
                links.add(link(peer));
            }
        }
        return links;
    }

    @Override
    public void close() {
        running = false;
        listeners.clear();
    }

    private PeerLink link(Member peer) {
        ComputerProcess other = process.machineOf(peer).process();
        SimLinks links = process.world.links;
        return new PeerLink(
                peer.id(),
                peer.address(),
                running && other != null && other.isStarted(),
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                process.connectsTo(peer),
                links == null
                        ? process.world.swarm.reportedRoundTripNanos
                        : links.measuredNanos(
                                process.computer().index(),
                                process.machineOf(peer).index()),
                process.problemOf(peer),
                -1);
    }
}
