package io.quorate.runtime.repair;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.ReservedGroups;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.IntUnaryOperator;

/**
 * Sends and receives {@link RepairMessage}s in the reserved group {@link ReservedGroups#REPAIR}. Nodes that run without
 * repair do not listen to this group, and drop the messages.
 */
public final class RepairLink {

    /** What a queued message takes besides its payload. */
    private static final int UNREAD_OVERHEAD_BYTES = 1 << 10;

    private static final int CHUNK_BYTES = 1 << 20;

    private final ClusterId cluster;
    private final NodeId self;
    private final Transport transport;
    private final Lanes lanes;
    private final IntUnaryOperator tags;
    private final AtomicLong unreadBytes = new AtomicLong();

    /** @param lanes lanes that only the repair uses, because it blocks the loop lane on disk I/O */
    public RepairLink(ClusterId cluster, NodeId self, Transport transport, Lanes lanes) {
        this(cluster, self, transport, lanes, log -> 0);
    }

    /**
     * Creates a link that drops a message if the sender's {@link LogDirectory#tag} for the log differs from this
     * node's. The tag is sent in the envelope's generation field.
     */
    public RepairLink(ClusterId cluster, NodeId self, Transport transport, Lanes lanes, IntUnaryOperator tags) {
        this.tags = tags;
        this.cluster = cluster;
        this.self = self;
        this.transport = transport;
        this.lanes = lanes;
    }

    TransferBudget transfers() {
        return transport.transfers();
    }

    Lanes lanes() {
        return lanes;
    }

    /**
     * The maximum size of the commands or snapshot bytes in one message. The commands of a single record may exceed it.
     */
    int chunkBytes() {
        return Math.min(CHUNK_BYTES, transport.payloadBytesMax() / 2);
    }

    /**
     * Connects to the members, and returns the IDs of all but this node. If members share an ID or an address, the
     * first one wins.
     */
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

    /**
     * Delivers incoming messages to {@code receiver} on the loop lane. It queues a transfer's window, with room to
     * spare; more is dropped, and retried.
     */
    void listen(BiConsumer<NodeId, RepairMessage> receiver) {
        long unreadBytesMax = transfers().windowBytesMax() + 4L * CHUNK_BYTES;
        transport.listen(ReservedGroups.REPAIR, EnvelopeListener.prompt((channel, envelope) -> {
            if (envelope.cluster().equals(cluster)
                    && envelope.to().equals(self)
                    && unreadBytes.get() < unreadBytesMax) {
                unreadBytes.addAndGet(UNREAD_OVERHEAD_BYTES + envelope.payload().size());
                lanes.loop(() -> read(envelope, receiver));
            }
        }));
    }

    private void read(Envelope envelope, BiConsumer<NodeId, RepairMessage> receiver) {
        unreadBytes.addAndGet(-UNREAD_OVERHEAD_BYTES - envelope.payload().size());
        RepairCodec.decode(envelope.payload())
                .filter(message -> tags.applyAsInt(message.log()) == envelope.generation())
                .ifPresent(message -> receiver.accept(envelope.from(), message));
    }

    void send(NodeId to, RepairMessage message) {
        transport.send(
                Channel.BULK,
                new Envelope(
                        cluster,
                        ReservedGroups.REPAIR,
                        tags.applyAsInt(message.log()),
                        self,
                        to,
                        0,
                        RepairCodec.encode(message)));
    }

    void close() {
        transport.unlisten(ReservedGroups.REPAIR);
        lanes.close();
    }
}
