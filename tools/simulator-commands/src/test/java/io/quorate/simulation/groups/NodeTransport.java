package io.quorate.simulation.groups;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Transport;
import io.quorate.runtime.support.PromptListener;
import io.quorate.testkit.sim.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The process's transport, shared with the simulation's own engine, with a list of peers of its
 * own.
 */
final class NodeTransport implements Transport {
    private final SimHost host;
    private final Predicate<NodeId> isGone;
    private final Map<Integer, Long> receivedMillis = new HashMap<>();
    private final Set<Integer> listening = new TreeSet<>();
    private List<NodeId> peers = List.of();

    NodeTransport(SimHost host) {
        this(host, peer -> false);
    }

    /**
     * @param isGone whether a peer's node has ended for good, although its process runs
     */
    NodeTransport(SimHost host, Predicate<NodeId> isGone) {
        this.host = host;
        this.isGone = isGone;
    }

    /** When the last message for a group's engine has arrived; 0 if none has. */
    long receivedMillis(int group) {
        return receivedMillis.getOrDefault(group, 0L);
    }

    @Override
    public void listen(int number, EnvelopeListener listener) {
        listening.add(number);
        PromptListener timed =
                (channel, envelope, presented) -> {
                    if (number == ReservedGroups.HOSTED_ENGINES) {
                        receivedMillis.put(
                                (int) envelope.payload().asByteBuffer().getChar(),
                                host.worldMillis());
                    }
                    listener.onEnvelope(channel, envelope, presented);
                };
        host.transport().listen(number, timed);
    }

    @Override
    public void unlisten(int number) {
        host.transport().unlisten(number);
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return peers.contains(envelope.to()) && host.transport().send(channel, envelope);
    }

    @Override
    public void updatePeers(List<Member> members) {
        peers = members.stream().map(Member::id).toList();
    }

    @Override
    public List<PeerLink> links() {
        return host.transport().links().stream()
                .filter(link -> peers.contains(link.peer()) && !isGone.test(link.peer()))
                .toList();
    }

    @Override
    public void start() {}

    @Override
    public String address() {
        return host.transport().address();
    }

    @Override
    public int payloadBytesMax() {
        return host.transport().payloadBytesMax();
    }

    @Override
    public void close() {
        listening.forEach(this::unlisten);
        peers = List.of();
    }
}
