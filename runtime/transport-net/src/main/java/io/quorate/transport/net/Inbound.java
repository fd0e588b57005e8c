package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The receiving side of a transport: admits incoming connections, and delivers their envelopes to the listeners. */
public final class Inbound {

    private static final Logger LOG = LoggerFactory.getLogger(Inbound.class);

    /** How many nodes that are not peers may be connected to this node at a time. */
    public static final int STRANGERS_MAX = 64;

    /** The most nodes for which the last refusal is remembered, so that it is logged only once. */
    private static final int REFUSALS_MAX = 1_024;

    private final LocalNode local;
    private final boolean secure;
    private final Listeners listeners;
    private final Function<NodeId, @Nullable Link> links;
    private final CallingNodes callers;
    private final Map<NodeId, String> refusals = new ConcurrentHashMap<>();

    private record Refused(String why, long atNanos) {}

    private volatile @Nullable Refused lastStranger;

    Inbound(LocalNode local, Listeners listeners, Function<NodeId, @Nullable Link> links) {
        this.local = local;
        this.secure = local.settings().tls().isPresent();
        this.listeners = listeners;
        this.links = links;
        this.callers = new CallingNodes(node -> links.apply(node) != null);
    }

    /** This node's identity, settings and limits. */
    public LocalNode local() {
        return local;
    }

    /**
     * Admits a new connection. Before this call, read nothing from it but the greeting.
     *
     * <p>This combines {@link #refusal}, {@link #enter}, {@link #entered} and {@link #leave}.
     *
     * @param proven the identity in the caller's TLS certificate, if there is one
     * @throws CallerRefusedException if the caller does not belong to this cluster, or too many nodes that are not
     *     peers are connected
     */
    public InboundSession admit(Greeting theirs, Optional<CertificateIdentity> proven, Channel channel)
            throws CallerRefusedException {
        return admit(theirs, proven, channel, null);
    }

    /**
     * Like {@link #admit(Greeting, Optional, Channel)}, and lets this node find a peer that has moved before its
     * lookups do.
     *
     * @param source the IP address from which the connection comes; null if it is unknown
     */
    public InboundSession admit(
            Greeting theirs, Optional<CertificateIdentity> proven, Channel channel, @Nullable InetAddress source)
            throws CallerRefusedException {
        Optional<String> refusal = refusal(theirs, proven);
        if (refusal.isPresent()) {
            throw new CallerRefusedException(refusal.get());
        }
        NodeId from = theirs.handshake().node();
        Optional<InboundLane> lane = enter(from, channel);
        if (lane.isEmpty()) {
            throw new CallerRefusedException("too many connections from nodes that are not members");
        }
        return new Session(theirs.handshake(), channel, lane.get(), source);
    }

    private final class Session implements InboundSession {
        private final NodeId from;
        private final UUID presented;
        private final Channel channel;
        private final InboundLane lane;
        private final @Nullable InetAddress source;
        private volatile @Nullable Inflow flow;

        Session(Handshake caller, Channel channel, InboundLane lane, @Nullable InetAddress source) {
            this.from = caller.node();
            this.presented = caller.incarnation();
            this.channel = channel;
            this.lane = lane;
            this.source = source;
        }

        @Override
        public void open(Inflow connection) {
            flow = connection;
            lane.take(connection);
            Link link = links.apply(from);
            if (link != null && source != null && channel == Channel.MESSAGES) {
                link.called(this, presented, source);
            }
            entered(from);
        }

        @Override
        public boolean isPrompt(List<Envelope> batch) {
            return Inbound.this.isPrompt(batch);
        }

        @Override
        public void deliver(List<Envelope> batch) {
            Inflow opened = Objects.requireNonNull(flow, "the session is not open");
            Inbound.this.deliver(from, presented, channel, lane, opened, batch);
        }

        @Override
        public void drop(int envelopes) {
            Inbound.this.drop(from, envelopes);
        }

        @Override
        public void close() {
            Link link = links.apply(from);
            if (link != null) {
                link.hungUp(this);
            }
            leave(from);
        }
    }

    /**
     * Checks a caller's greeting, and returns the reason to refuse it, if any. The reason is also logged, and shown in
     * the status of the link to the caller.
     *
     * @param proven the identity in the caller's certificate
     */
    public Optional<String> refusal(Greeting theirs, Optional<CertificateIdentity> proven) {
        NodeId from = theirs.handshake().node();
        Optional<String> refusal = Greeting.refuseCaller(local.handshakeFor(theirs), theirs, secure, proven)
                .map(ConsensusError::message);
        if (refusal.isPresent()) {
            reportRefusal(from, refusal.get());
            if (links.apply(from) == null
                    && theirs.handshake().cluster().equals(local.handshake().cluster())) {
                lastStranger = new Refused("node " + from + ": " + refusal.get(), System.nanoTime());
            }
        } else {
            refusals.remove(from);
        }
        return refusal;
    }

    /** See {@link io.quorate.api.Transport#refusedStranger}. */
    Optional<String> strangerRefusedWithin(Duration time) {
        return Optional.ofNullable(lastStranger)
                .filter(last -> System.nanoTime() - last.atNanos < time.toNanos())
                .map(Refused::why);
    }

    /** Logs a refusal once for each node and reason. */
    private void reportRefusal(NodeId from, String why) {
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
     * Registers a new connection of {@code from}, and returns the lane for its deliveries; empty if too many nodes that
     * are not peers are connected. Call {@link #leave} once for each registered connection.
     */
    public Optional<InboundLane> enter(NodeId from, Channel channel) {
        return callers.enter(from, channel);
    }

    /**
     * Reports that a peer has connected, and so is up: this node reconnects to it without back-off. If it is connected
     * already, it tests that connection, since the peer has lost its own.
     */
    public void entered(NodeId from) {
        Link link = links.apply(from);
        if (link != null) {
            link.nudge();
            link.pad(Channel.MESSAGES, Padding.FULL_BYTES);
        }
    }

    /** Unregisters a connection that {@link #enter} has registered. */
    public void leave(NodeId from) {
        callers.leave(from);
        reportIfDown(from);
    }

    /** Tells the listeners of a peer that can no longer be reached, once it has no connection to this node either. */
    void reportIfDown(NodeId peer) {
        Link link = links.apply(peer);
        if (link != null && !callers.isConnected(peer) && link.takeOutage()) {
            listeners.onPeerDown(peer);
        }
    }

    /** Closes the connections of a node that is no longer a peer. */
    void disconnect(NodeId node) {
        callers.disconnect(node);
    }

    /** Whether no listener ever blocks, so that an event loop may call {@link #deliver}. */
    public boolean isPrompt() {
        return listeners.arePrompt();
    }

    /**
     * Whether none of the listeners that would receive {@code batch} ever blocks. The listeners of groups without an
     * envelope in the batch do not matter.
     */
    public boolean isPrompt(List<Envelope> batch) {
        return listeners.arePrompt(batch);
    }

    /**
     * Passes a batch that arrived on the connection {@code flow} to the listeners, and counts its envelopes as received
     * or dropped. Prefer {@link #admit}, whose session also tells the listeners which node with this ID has called.
     */
    public void deliver(NodeId from, Channel channel, InboundLane lane, Inflow flow, List<Envelope> batch) {
        deliver(from, null, channel, lane, flow, batch);
    }

    private void deliver(
            NodeId from,
            @Nullable UUID presented,
            Channel channel,
            InboundLane lane,
            Inflow flow,
            List<Envelope> batch) {
        if (batch.size() == 1 && Padding.is(batch.get(0))) {
            // The ping behind it must not wait for a delivery on an earlier connection.
            return;
        }
        Accepted accepted = new Accepted();
        lane.deliver(flow, isNewest -> listeners.deliver(channel, batch, presented, isNewest, accepted));
        Link link = links.apply(from);
        if (link != null) {
            link.received(accepted.envelopes, accepted.bytes);
            if (accepted.envelopes < batch.size()) {
                link.dropped(batch.stream().filter(each -> !Padding.is(each)).count() - accepted.envelopes);
            }
        }
    }

    /** Counts the envelopes of a batch that listeners have accepted. */
    private static final class Accepted implements Consumer<Envelope> {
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
