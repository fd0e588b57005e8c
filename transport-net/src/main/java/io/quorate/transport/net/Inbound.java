package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The called side: decides which nodes may call, and delivers the envelopes that they send. */
public final class Inbound {

    private static final Logger LOG = LoggerFactory.getLogger(Inbound.class);

    /** How many nodes that are not peers may be connected here at a time. */
    public static final int STRANGERS_MAX = 64;

    /** Nodes whose refusal is remembered, so that it is logged once. */
    private static final int REFUSALS_MAX = 1_024;

    private final LocalNode local;
    private final boolean secure;
    private final Listeners listeners;
    private final Function<NodeId, @Nullable Link> links;
    private final Callers callers;
    private final Map<NodeId, String> refusals = new ConcurrentHashMap<>();

    Inbound(LocalNode local, Listeners listeners, Function<NodeId, @Nullable Link> links) {
        this.local = local;
        this.secure = local.settings().tls().isPresent();
        this.listeners = listeners;
        this.links = links;
        this.callers = new Callers(node -> links.apply(node) != null);
    }

    /** This node. */
    public LocalNode local() {
        return local;
    }

    /**
     * Admits a new connection. Before this call, read nothing from it but the greeting.
     *
     * <p>This combines {@link #refusal}, {@link #enter}, {@link #entered} and {@link #leave}.
     *
     * @param proven the identity in the caller's TLS certificate, if there is one
     * @throws CallerRefusedException if the caller does not belong to this cluster, or too many
     *     nodes that are not peers are connected
     */
    public InboundSession admit(
            Greeting theirs, Optional<CertificateIdentity> proven, Channel channel)
            throws CallerRefusedException {
        Optional<String> refusal = refusal(theirs, proven);
        if (refusal.isPresent()) {
            throw new CallerRefusedException(refusal.get());
        }
        NodeId from = theirs.handshake().node();
        Optional<InboundLane> lane = enter(from, channel);
        if (lane.isEmpty()) {
            throw new CallerRefusedException(
                    "too many connections from nodes that are not members");
        }
        return new Session(from, channel, lane.get());
    }

    private final class Session implements InboundSession {
        private final NodeId from;
        private final Channel channel;
        private final InboundLane lane;
        private volatile @Nullable Inflow flow;

        Session(NodeId from, Channel channel, InboundLane lane) {
            this.from = from;
            this.channel = channel;
            this.lane = lane;
        }

        @Override
        public void open(Inflow connection) {
            flow = connection;
            lane.take(connection);
            entered(from);
        }

        @Override
        public boolean isPrompt(List<Envelope> batch) {
            return Inbound.this.isPrompt(batch);
        }

        @Override
        public void deliver(List<Envelope> batch) {
            Inflow opened = Objects.requireNonNull(flow, "the session is not open");
            Inbound.this.deliver(from, channel, lane, opened, batch);
        }

        @Override
        public void drop(int envelopes) {
            Inbound.this.drop(from, envelopes);
        }

        @Override
        public void close() {
            leave(from);
        }
    }

    /**
     * The reason to refuse the caller; empty if it is admitted. The reason also appears in the log
     * and in the link to the caller.
     *
     * @param proven the caller's identity by its certificate
     */
    public Optional<String> refusal(Greeting theirs, Optional<CertificateIdentity> proven) {
        NodeId from = theirs.handshake().node();
        Optional<String> refusal =
                Greeting.refuseCaller(local.handshake(), theirs, secure, proven)
                        .map(ConsensusError::message);
        if (refusal.isPresent()) {
            tellRefusal(from, refusal.get());
        } else {
            refusals.remove(from);
        }
        return refusal;
    }

    /** Logs it once for each node and reason. */
    private void tellRefusal(NodeId from, String why) {
        String text = "node " + from + " was refused: " + why;
        if (refusals.size() < REFUSALS_MAX && !why.equals(refusals.put(from, why))) {
            LOG.warn("node {}: {}", local.handshake().node(), text);
        }
        Link link = links.apply(from);
        if (link != null) {
            link.refusedCaller(text);
        }
    }

    /**
     * The lane that a new connection of {@code from} delivers to; nothing if too many nodes are
     * connected that are not peers. Each connection that enters must {@link #leave} once.
     */
    public Optional<InboundLane> enter(NodeId from, Channel channel) {
        return callers.enter(from, channel);
    }

    /** The peer is there: calls it now, if it is not connected. */
    public void entered(NodeId from) {
        Link link = links.apply(from);
        if (link != null) {
            link.nudge();
        }
    }

    /** A connection that {@link #enter entered} is over. */
    public void leave(NodeId from) {
        callers.leave(from);
    }

    /** Ends the connections of a node that is no longer a peer. */
    void disconnect(NodeId node) {
        callers.disconnect(node);
    }

    /** Whether all listeners return at once, so that any thread may {@link #deliver}. */
    public boolean isPrompt() {
        return listeners.arePrompt();
    }

    /** Whether any thread may {@link #deliver} this batch, whatever other groups' listeners do. */
    public boolean isPrompt(List<Envelope> batch) {
        return listeners.arePrompt(batch);
    }

    /** Hands the envelopes that {@code flow} brought to the listeners, and counts them. */
    public void deliver(
            NodeId from, Channel channel, InboundLane lane, Inflow flow, List<Envelope> batch) {
        Taken taken = new Taken();
        lane.deliver(flow, isNewest -> listeners.deliver(channel, batch, isNewest, taken));
        Link link = links.apply(from);
        if (link != null) {
            link.received(taken.envelopes, taken.bytes);
            link.dropped(batch.size() - taken.envelopes);
        }
    }

    /** How much of a batch was taken. */
    private static final class Taken implements Consumer<Envelope> {
        private int envelopes;
        private long bytes;

        @Override
        public void accept(Envelope envelope) {
            envelopes++;
            bytes += envelope.payload().size();
        }
    }

    /** Counts envelopes that arrived but cannot be delivered. */
    public void drop(NodeId from, int envelopes) {
        Link link = links.apply(from);
        if (link != null) {
            link.dropped(envelopes);
        }
    }
}
