package io.quorate.runtime.session;

import io.quorate.api.Burst;
import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.ReservedGroups;
import io.quorate.api.Transport;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Sends and receives the messages of the reserved group {@link ReservedGroups#SUBMIT}. The items
 * that one {@link Burst} sends to a peer travel in one envelope. Thread-safe.
 */
final class SubmitLink {

    private static final int BATCH_BYTES_MAX = 256 << 10;
    private static final int ITEM_HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /** The kinds of envelopes, by their ordinals. Each contains a list of items. */
    enum Kind {
        /** Session commands for the leader to propose. */
        COMMAND,
        /** Their encoded {@link Outcome}s. */
        OUTCOME,
        /** The sender's wall clock; it asks for the receiver's. */
        CLOCK_REQUEST,
        /** The sender's wall clock. */
        CLOCK
    }

    private static final List<Kind> KINDS = List.of(Kind.values());

    /** One command, outcome or clock reading. The numbers pair an outcome with its command. */
    record Item(long session, long sequence, Bytes body) {}

    /** Receives items on a thread of the transport, and must not block. */
    interface Receiver {
        void onItem(NodeId from, Kind kind, Item item);
    }

    private record Destination(NodeId peer, Kind kind) {}

    private final EngineContext context;
    private final Transport transport;

    /** The thread that adds the first item of a list sends the list. Guarded by itself. */
    private final Map<Destination, List<Item>> unsent = new HashMap<>();

    SubmitLink(EngineContext context) {
        this.context = context;
        this.transport = context.transport();
    }

    /** Whether an item with this body fits into an envelope. Others are not sent. */
    boolean fits(Bytes body) {
        return body.size() <= transport.payloadBytesMax() - ITEM_HEADER_BYTES;
    }

    void listen(Receiver receiver) {
        transport.listen(
                ReservedGroups.SUBMIT,
                EnvelopeListener.prompt(
                        (channel, envelope) -> {
                            if (envelope.cluster().equals(context.cluster())
                                    && envelope.to().equals(context.self())
                                    && envelope.kind() < KINDS.size()) {
                                Burst.run(() -> deliver(envelope, receiver));
                            }
                        }));
    }

    private static void deliver(Envelope envelope, Receiver receiver) {
        Bytes payload = envelope.payload();
        ByteBuffer in = payload.asByteBuffer();
        while (in.hasRemaining()) {
            long session = in.getLong();
            long sequence = in.getLong();
            int end = in.getInt() + in.position();
            Item item = new Item(session, sequence, payload.slice(in.position(), end));
            in.position(end);
            receiver.onItem(envelope.from(), KINDS.get(envelope.kind()), item);
        }
    }

    void send(NodeId to, Kind kind, Item item) {
        if (!fits(item.body)) {
            return;
        }
        Destination destination = new Destination(to, kind);
        boolean isFirst;
        synchronized (unsent) {
            List<Item> items = unsent.computeIfAbsent(destination, unused -> new ArrayList<>());
            isFirst = items.isEmpty();
            items.add(item);
        }
        if (isFirst && !Burst.atEnd(() -> flush(destination))) {
            flush(destination);
        }
    }

    private void flush(Destination destination) {
        List<Item> items;
        synchronized (unsent) {
            items = Objects.requireNonNull(unsent.remove(destination));
        }
        int bytesMax = Math.min(BATCH_BYTES_MAX, transport.payloadBytesMax());
        int first = 0;
        int bytes = 0;
        for (int i = 0; i < items.size(); i++) {
            int size = ITEM_HEADER_BYTES + items.get(i).body.size();
            if (i > first && size > bytesMax - bytes) {
                sendEnvelope(destination, items.subList(first, i), bytes);
                first = i;
                bytes = 0;
            }
            bytes += size;
        }
        sendEnvelope(destination, items.subList(first, items.size()), bytes);
    }

    private void sendEnvelope(Destination destination, List<Item> items, int bytes) {
        ByteBuffer out = ByteBuffer.allocate(bytes);
        for (Item item : items) {
            item.body.copyTo(
                    out.putLong(item.session).putLong(item.sequence).putInt(item.body.size()));
        }
        transport.send(
                Channel.MESSAGES,
                new Envelope(
                        context.cluster(),
                        ReservedGroups.SUBMIT,
                        0,
                        context.self(),
                        destination.peer,
                        KINDS.indexOf(destination.kind),
                        Bytes.wrap(out.array())));
    }

    void close() {
        transport.unlisten(ReservedGroups.SUBMIT);
    }
}
