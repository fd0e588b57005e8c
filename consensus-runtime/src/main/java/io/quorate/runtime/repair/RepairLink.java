package io.quorate.runtime.repair;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.host.Lanes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/**
 * Carries the messages of repairs in a group of their own. Nodes without repair have no listener
 * there, and drop them.
 */
public final class RepairLink {

    /** Above all groups of an application. */
    private static final int GROUP = 1 << 16;

    /** Further messages are dropped; their senders ask again. */
    private static final int UNREAD_MAX = 32;

    private static final int PIECE_BYTES = 1 << 20;

    private final ClusterId cluster;
    private final NodeId self;
    private final Transport transport;
    private final Lanes lanes;
    private final AtomicInteger unread = new AtomicInteger();

    /**
     * @param lanes the repair's own; their loop lane may block
     */
    public RepairLink(ClusterId cluster, NodeId self, Transport transport, Lanes lanes) {
        this.cluster = cluster;
        this.self = self;
        this.transport = transport;
        this.lanes = lanes;
    }

    Lanes lanes() {
        return lanes;
    }

    /** The most bytes of commands or of a snapshot in one message, unless it has one command. */
    int pieceBytes() {
        return Math.min(PIECE_BYTES, transport.payloadBytesMax() / 2);
    }

    /** Connects to members, and returns the peers. The first with an id or an address counts. */
    List<NodeId> connect(List<Member> members) {
        Map<NodeId, Member> byId = new TreeMap<>();
        Set<String> addresses = new HashSet<>();
        for (Member member : members) {
            if (!byId.containsKey(member.id()) && addresses.add(member.address())) {
                byId.put(member.id(), member);
            }
        }
        transport.updatePeers(List.copyOf(byId.values()));
        return byId.keySet().stream().filter(id -> !id.equals(self)).toList();
    }

    /** Hands messages to {@code receiver} on the loop lane. */
    void listen(BiConsumer<NodeId, RepairMessage> receiver) {
        transport.listen(
                GROUP,
                EnvelopeListener.prompt(
                        (channel, envelope) -> {
                            if (envelope.cluster().equals(cluster)
                                    && envelope.to().equals(self)
                                    && unread.get() < UNREAD_MAX) {
                                unread.incrementAndGet();
                                lanes.loop(() -> read(envelope, receiver));
                            }
                        }));
    }

    private void read(Envelope envelope, BiConsumer<NodeId, RepairMessage> receiver) {
        unread.decrementAndGet();
        RepairCodec.decode(envelope.payload())
                .ifPresent(message -> receiver.accept(envelope.from(), message));
    }

    void send(NodeId to, RepairMessage message) {
        transport.send(
                Channel.BULK,
                new Envelope(cluster, GROUP, 0, self, to, 0, RepairCodec.encode(message)));
    }

    void close() {
        transport.unlisten(GROUP);
        lanes.close();
    }
}
