package io.quorate.runtime.host.link;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.MessageCodec;
import io.quorate.runtime.host.loop.Counters;
import io.quorate.runtime.host.loop.Counters.Count;
import io.quorate.runtime.host.loop.EffectBatch.Outgoing;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the core's messages to peers, and holds back each message until the records that it depends on are durable.
 *
 * <p>Invariant: a message is sent only when the log is durable up to its {@code afterLsn}.
 *
 * <p>Invariant: no message is sent to a peer that has not acknowledged this node's boot (see {@code BootHandshake}).
 * The newest such message for each peer is kept until the acknowledgement arrives, since an election may wait for it;
 * older ones are dropped.
 *
 * @param <M> the core's messages
 */
public final class Outbox<M> {

    /**
     * The maximum number of messages that wait for a sync, which can take days on a full disk. More are dropped, as a
     * lossy network would drop them.
     */
    static final int WAITING_MAX = 1 << 16;

    private final EngineContext context;
    private final MessageCodec<M> codec;
    private final Counters counters;
    private final PeerGate handshake;
    private final ArrayDeque<Outgoing<M>> waiting = new ArrayDeque<>();
    private final Map<NodeId, Outgoing<M>> withheld = new TreeMap<>();
    private @Nullable M encoded;
    private Bytes encoding = Bytes.EMPTY;

    public Outbox(EngineContext context, MessageCodec<M> codec, Counters counters, PeerGate handshake) {
        this.context = context;
        this.codec = codec;
        this.counters = counters;
        this.handshake = handshake;
    }

    /**
     * Sends the messages whose records are durable, and queues the others.
     *
     * @param lastLsn the last record in the log, which already includes the records of this batch
     */
    public void take(List<Outgoing<M>> batch, long durableLsn, long lastLsn) {
        for (Outgoing<M> outgoing : batch) {
            if (outgoing.afterLsn() <= durableLsn) {
                send(outgoing);
            } else if (waiting.size() >= WAITING_MAX) {
                counters.add(Count.MESSAGES_DROPPED);
            } else {
                Invariant.check(
                        outgoing.afterLsn() <= lastLsn,
                        "a message waits for record %d, and the log ends with %d",
                        outgoing.afterLsn(),
                        lastLsn);
                Invariant.check(
                        waiting.isEmpty() || waiting.getLast().afterLsn() <= outgoing.afterLsn(),
                        "a message waits for record %d, after one that waits for %d",
                        outgoing.afterLsn(),
                        waiting.isEmpty() ? 0 : waiting.getLast().afterLsn());
                waiting.addLast(outgoing);
            }
        }
        clearEncodingCache();
    }

    /** Sends the messages that waited for records up to {@code durableLsn}. */
    public void durable(long durableLsn) {
        while (!waiting.isEmpty() && waiting.getFirst().afterLsn() <= durableLsn) {
            send(waiting.removeFirst());
        }
        clearEncodingCache();
    }

    /** Sends the messages that were withheld from peers that have now acknowledged this boot. */
    public void introduced() {
        List<Outgoing<M>> ready = withheld.values().stream()
                .filter(each -> handshake.isKnownTo(each.to()))
                .toList();
        for (Outgoing<M> outgoing : ready) {
            withheld.remove(outgoing.to());
            send(outgoing);
        }
        clearEncodingCache();
    }

    /** Whether a message for a peer waits here, or is in a batch that {@link #take} has yet to get. */
    public boolean holdsFor(NodeId peer, List<Outgoing<M>> batch) {
        return withheld.containsKey(peer)
                || Stream.concat(waiting.stream(), batch.stream())
                        .anyMatch(each -> each.to().equals(peer));
    }

    public void clear() {
        withheld.clear();
        waiting.clear();
        clearEncodingCache();
    }

    /** Sends a message of the core. A message that goes to several peers in a row is encoded once. */
    @SuppressWarnings("ReferenceEquality")
    private void send(Outgoing<M> outgoing) {
        if (!handshake.maySendTo(outgoing.to())) {
            withheld.put(outgoing.to(), outgoing);
            return;
        }
        if (outgoing.message() != encoded) {
            encoding = codec.encode(outgoing.message());
            encoded = outgoing.message();
        }
        transmit(Channel.MESSAGES, outgoing.to(), HostMessages.MESSAGE, encoding);
    }

    private void clearEncodingCache() {
        encoded = null;
        encoding = Bytes.EMPTY;
    }

    public void send(Channel channel, NodeId to, int kind, Bytes payload) {
        if (handshake.maySendTo(to)) {
            transmit(channel, to, kind, payload);
        }
    }

    /** Whether the peer has acknowledged this boot, so that messages may be sent to it. Loop lane only. */
    public boolean maySendTo(NodeId peer) {
        return handshake.maySendTo(peer);
    }

    /** Sends a chunk of a snapshot, on any thread. The caller has checked {@link #maySendTo}. */
    public void sendChunk(NodeId to, Bytes chunk) {
        transmit(Channel.BULK, to, HostMessages.CHUNK, chunk);
    }

    private void transmit(Channel channel, NodeId to, int kind, Bytes payload) {
        counters.add(Count.MESSAGES_SENT);
        counters.add(Count.MESSAGE_BYTES_SENT, payload.size());
        context.transport()
                .send(
                        channel,
                        new Envelope(
                                context.cluster(),
                                context.group(),
                                context.generation(),
                                context.self(),
                                to,
                                kind,
                                payload));
    }
}
