package io.quorate.runtime.forward;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.OrderedTasks;
import io.quorate.support.Burst;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries what a follower forwards to its leader, the outcomes, and clock readings. The items of one kind that a thread
 * sends to a peer during one {@link Burst} share an envelope, as far as they fit. Items may be lost, duplicated and
 * reordered. Thread-safe.
 */
public final class ForwardLink {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardLink.class);

    private static final int BATCH_BYTES_MAX = 256 << 10;

    /** What an item takes in an envelope beside its body. */
    public static final int ITEM_HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /**
     * The kinds of envelopes, by their ordinals. Each contains a list of items: a session, a sequence number, and a
     * body with its length. The numbers pair an outcome with its command.
     */
    public enum Kind {
        /** Commands or calls for the leader. */
        COMMAND,
        /** The outcomes of those. */
        OUTCOME,
        /** A reading of the sender's wall clock, with a request for a reading of the receiver's. */
        CLOCK_REQUEST,
        /** The sender's wall clock. */
        CLOCK,
        /** Asks after a call whose outcome is late. It has no body. */
        PROBE,
        /** The trace of a command that follows, as {@code TraceHeaders}. Release 0.6.0 ignores this kind. */
        TRACE
    }

    private static final List<Kind> KINDS = List.of(Kind.values());

    /** Receives the items of an envelope on a thread of the transport, and must not block. */
    public interface Receiver {
        void onRun(NodeId from, Kind kind, Run run);
    }

    /**
     * The sizes of envelopes.
     *
     * @param largeBytesMax that of the largest, which has a single item
     * @param messageBytesMax larger items take the channel for bulk data, where they delay no message of the engine
     */
    public record Sizes(int largeBytesMax, int messageBytesMax) {}

    private record Destination(NodeId peer, Kind kind, Channel channel) {}

    private final PeerCalls.Route route;
    private final Transport transport;
    private final Sizes sizes;
    private volatile Receiver ofUnsent = (to, kind, run) -> {};

    /**
     * The commands and other items that wait to be sent, by destination. Every thread that adds some also flushes that
     * destination, so nothing has to wait for another thread's {@link Burst} to end. Guarded by itself.
     */
    private final Map<Destination, List<Run>> unsent = new HashMap<>();

    /** The traces that go ahead of the next commands for a destination. Guarded by {@link #unsent}. */
    private final Map<Destination, List<Run>> unsentTraces = new HashMap<>();

    /** Keeps one thread's envelope from overtaking another's. */
    private final OrderedTasks flushes = new OrderedTasks();

    public ForwardLink(PeerCalls.Route route, Sizes sizes) {
        this.route = route;
        this.transport = route.transport();
        this.sizes = sizes;
    }

    /**
     * Whether every node sends an item with this body, whatever its limits. A larger one arrives only from a node whose
     * payload limit holds it.
     */
    public boolean isSentByAll(Bytes body) {
        return ITEM_HEADER_BYTES + (long) body.size() <= Math.min(transport.payloadBytesMax(), smallBytesMax());
    }

    private int smallBytesMax() {
        return Math.min(BATCH_BYTES_MAX, transport.carriedBytesMax());
    }

    /** The size of the largest body that is sent. Larger ones are dropped. */
    public int bodyBytesMax() {
        return Math.max(smallBytesMax(), sizes.largeBytesMax) - ITEM_HEADER_BYTES;
    }

    /** The round trip to a peer; 0 if it is unknown. */
    public long roundTripNanos(NodeId peer) {
        return transport.links().stream()
                .filter(link -> link.peer().equals(peer))
                .mapToLong(PeerLink::roundTripNanos)
                .sum();
    }

    /** Sets who gets the items that the transport has refused, with the node they were for. */
    public void onUnsent(Receiver receiver) {
        ofUnsent = receiver;
    }

    public void listen(Receiver receiver) {
        transport.listen(route.number(), EnvelopeListener.prompt((channel, envelope) -> {
            if (envelope.cluster().equals(route.cluster())
                    && envelope.to().equals(route.self())
                    && envelope.kind() < KINDS.size()) {
                Burst.run(() -> deliver(envelope, receiver));
            }
        }));
    }

    private static void deliver(Envelope envelope, Receiver receiver) {
        for (Run run : decode(envelope.payload())) {
            receiver.onRun(envelope.from(), KINDS.get(envelope.kind()), run);
        }
    }

    /** The items up to the first that is cut short. */
    private static List<Run> decode(Bytes payload) {
        List<Run> runs = new ArrayList<>(1);
        Run run = null;
        ByteBuffer in = payload.asByteBuffer();
        while (hasItem(in)) {
            long session = in.getLong();
            long sequence = in.getLong();
            int end = in.getInt() + in.position();
            if (run == null || !run.isContinuedBy(session, sequence)) {
                run = new Run(session, sequence, new ArrayList<>());
                runs.add(run);
            }
            run.bodies().add(payload.slice(in.position(), end));
            in.position(end);
        }
        if (in.hasRemaining()) {
            LOG.warn("the last {} bytes of a forwarded envelope are no item", in.remaining());
        }
        return runs;
    }

    private static boolean hasItem(ByteBuffer in) {
        int left = in.remaining() - ITEM_HEADER_BYTES;
        return left >= 0 && Integer.toUnsignedLong(in.getInt(in.position() + 2 * Long.BYTES)) <= left;
    }

    /** Sends a run on the channel for its first body. */
    public void send(NodeId to, Kind kind, Run run) {
        send(channelOf(run.bodies().isEmpty() ? 0 : run.bodies().get(0).size()), to, kind, run);
    }

    /** Sends a run behind the earlier ones on a channel. */
    public void send(Channel channel, NodeId to, Kind kind, Run run) {
        Destination destination = new Destination(to, kind, channel);
        synchronized (unsent) {
            unsent.computeIfAbsent(destination, _ -> new ArrayList<>()).add(run);
        }
        if (!Burst.atEndInPass(() -> flush(destination))) {
            flush(destination);
        }
    }

    /** Sends commands, and ahead of them the items with their traces. */
    public void sendTraced(NodeId to, Run commands, List<Run> traces) {
        Channel channel = channelOf(commands.bodies().get(0).size());
        synchronized (unsent) {
            unsentTraces
                    .computeIfAbsent(new Destination(to, Kind.COMMAND, channel), _ -> new ArrayList<>())
                    .addAll(traces);
        }
        send(channel, to, Kind.COMMAND, commands);
    }

    /** The channel that an item with a body of this size takes. */
    public Channel channelOf(int bodyBytes) {
        return ITEM_HEADER_BYTES + (long) bodyBytes > sizes.messageBytesMax ? Channel.BULK : Channel.MESSAGES;
    }

    private void flush(Destination destination) {
        flushes.add(() -> sendUnsent(destination));
        flushes.run();
    }

    private void sendUnsent(Destination destination) {
        List<Run> traces;
        List<Run> runs;
        synchronized (unsent) {
            traces = unsentTraces.isEmpty() ? null : unsentTraces.remove(destination);
            runs = unsent.remove(destination);
        }
        if (traces != null) {
            sendItems(new Destination(destination.peer, Kind.TRACE, destination.channel), traces);
        }
        if (runs != null) {
            sendItems(destination, runs);
        }
    }

    private void sendItems(Destination destination, List<Run> runs) {
        int bytesMax = Math.min(BATCH_BYTES_MAX, transport.payloadBytesMax());
        long left = bytesOf(runs);
        ByteBuffer out = ByteBuffer.allocate(0);
        for (Run run : runs) {
            for (int i = 0; i < run.bodies().size(); i++) {
                Bytes body = run.bodies().get(i);
                int size = bytesOf(body);
                if (size > out.remaining()) {
                    sendEnvelope(destination, out);
                    out = ByteBuffer.allocate((int) Math.max(size, Math.min(left, bytesMax)));
                }
                if (size > 0) {
                    body.copyTo(
                            out.putLong(run.session()).putLong(run.first() + i).putInt(body.size()));
                    left -= size;
                }
            }
        }
        sendEnvelope(destination, out);
    }

    private long bytesOf(List<Run> runs) {
        long bytes = 0;
        for (Run run : runs) {
            for (Bytes body : run.bodies()) {
                bytes += bytesOf(body);
            }
        }
        return bytes;
    }

    /** The bytes that an item with this body takes in an envelope; 0 if it is too large to be sent. */
    private int bytesOf(Bytes body) {
        return body.size() <= bodyBytesMax() ? ITEM_HEADER_BYTES + body.size() : 0;
    }

    private void sendEnvelope(Destination destination, ByteBuffer items) {
        if (items.position() == 0) {
            return;
        }
        Bytes payload = Bytes.wrap(items.array(), items.arrayOffset(), items.position());
        Envelope envelope = new Envelope(
                route.cluster(),
                route.number(),
                0,
                route.self(),
                destination.peer,
                KINDS.indexOf(destination.kind),
                payload);
        if (!transport.send(destination.channel, envelope)) {
            decode(payload).forEach(run -> ofUnsent.onRun(destination.peer, destination.kind, run));
        }
    }

    public void close() {
        transport.unlisten(route.number());
    }
}
