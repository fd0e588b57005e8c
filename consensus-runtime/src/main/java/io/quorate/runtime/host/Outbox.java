package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.MessageCodec;
import io.quorate.runtime.host.Counters.Count;
import io.quorate.runtime.host.EffectBatch.Outgoing;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages to the peers. Messages that depend on a record wait here until the record is
 * durable.
 *
 * <p>Invariant: a message leaves only when the log is durable up to its {@code afterLsn}.
 *
 * <p>Invariant: no message leaves for a peer that does not know this life of the node. It is
 * dropped; after a change of engines the newest one waits, since clients wait for the first
 * election.
 *
 * @param <M> the core's messages
 */
final class Outbox<M> {

    /**
     * The most waiting messages: a log may wait for days until its disk has room. Further ones are
     * lost, as on a bad network.
     */
    static final int WAITING_MAX = 1 << 16;

    private final EngineContext context;
    private final MessageCodec<M> codec;
    private final Counters counters;
    private final Introductions introductions;
    private final ArrayDeque<Outgoing<M>> waiting = new ArrayDeque<>();
    private final Map<NodeId, Outgoing<M>> withheld = new TreeMap<>();
    private @Nullable M encoded;
    private Bytes encoding = Bytes.EMPTY;

    Outbox(
            EngineContext context,
            MessageCodec<M> codec,
            Counters counters,
            Introductions introductions) {
        this.context = context;
        this.codec = codec;
        this.counters = counters;
        this.introductions = introductions;
    }

    /**
     * Sends the messages that may leave, and keeps the others.
     *
     * @param lastLsn the last record in the log: the records of the same batch are there already
     */
    void take(List<Outgoing<M>> batch, long durableLsn, long lastLsn) {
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
                        "a message waits for record %d, behind one that waits for %d",
                        outgoing.afterLsn(),
                        waiting.isEmpty() ? 0 : waiting.getLast().afterLsn());
                waiting.addLast(outgoing);
            }
        }
        forget();
    }

    /** Sends the messages that waited for records up to {@code durableLsn}. */
    void durable(long durableLsn) {
        while (!waiting.isEmpty() && waiting.getFirst().afterLsn() <= durableLsn) {
            send(waiting.removeFirst());
        }
        forget();
    }

    /** Sends the messages that waited for introductions which are complete now. */
    void introduced() {
        List<Outgoing<M>> ready =
                withheld.values().stream()
                        .filter(each -> introductions.isKnownTo(each.to()))
                        .toList();
        for (Outgoing<M> outgoing : ready) {
            withheld.remove(outgoing.to());
            send(outgoing);
        }
        forget();
    }

    void clear() {
        withheld.clear();
        waiting.clear();
        forget();
    }

    /** One message to several peers is encoded once. */
    private void send(Outgoing<M> outgoing) {
        if (!introductions.mayTell(outgoing.to())) {
            if (context.generation() > 0) {
                withheld.put(outgoing.to(), outgoing);
            }
            return;
        }
        if (outgoing.message() != encoded) {
            encoding = codec.encode(outgoing.message());
            encoded = outgoing.message();
        }
        leave(Channel.MESSAGES, outgoing.to(), HostMessages.MESSAGE, encoding);
    }

    private void forget() {
        encoded = null;
        encoding = Bytes.EMPTY;
    }

    void send(Channel channel, NodeId to, int kind, Bytes payload) {
        if (introductions.mayTell(to)) {
            leave(channel, to, kind, payload);
        }
    }

    /** Whether messages to a peer may leave at all. Called on the loop lane. */
    boolean mayTell(NodeId peer) {
        return introductions.mayTell(peer);
    }

    /** Sends a part of a snapshot, on any thread, to a peer that {@link #mayTell} allows. */
    void sendChunk(NodeId to, Bytes chunk) {
        leave(Channel.BULK, to, HostMessages.CHUNK, chunk);
    }

    private void leave(Channel channel, NodeId to, int kind, Bytes payload) {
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
