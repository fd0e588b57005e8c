package io.quorate.testkit.transport;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NameService;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** The transports of a test, with shortcuts to send envelopes and to wait for them. */
public final class TransportRig implements AutoCloseable {
    private static final long POLL_NANOS = 200_000;

    /** The cluster of all nodes. */
    public static final ClusterId CLUSTER = new ClusterId("rig");

    /** The first node. */
    public static final NodeId ONE = NodeId.of(1);

    /** The second node. */
    public static final NodeId TWO = NodeId.of(2);

    /** The third node. */
    public static final NodeId THREE = NodeId.of(3);

    /** The limits: a payload has at most 100,000 bytes, and a queue at most 64 envelopes and 1 MiB. */
    public static final TransportLimits LIMITS = new TransportLimits(100_000, 64, 1 << 20);

    /** Short timeouts, to notice a failure and to reconnect quickly. */
    public static final Map<String, String> QUICK = Map.of(
            "keepalive", "50ms",
            "keepalive_timeout", "500ms",
            "connect_timeout", "5s",
            "reconnect_min", "10ms",
            "reconnect_max", "100ms");

    /**
     * Like {@link #QUICK}, but with timeouts so long that a slow machine breaks no connection. For tests that do not
     * wait for a timeout.
     */
    public static final Map<String, String> PATIENT =
            Map.copyOf(with(QUICK, "keepalive_timeout", "60s", "connect_timeout", "20s"));

    private final TransportProvider provider;
    private final NameService names;
    private final List<Transport> open = new ArrayList<>();

    /** Creates a rig without transports. It creates them with {@code provider} on request. */
    public TransportRig(TransportProvider provider) {
        this(provider, NameService.SYSTEM);
    }

    /** Creates a rig whose transports look up their peers in {@code names}. */
    public TransportRig(TransportProvider provider, NameService names) {
        this.provider = provider;
        this.names = names;
    }

    /** Collects the envelopes that arrive. */
    public static final class Arrivals implements EnvelopeListener {
        /** The envelopes that have arrived, in the order of arrival. */
        public final List<Envelope> all = new CopyOnWriteArrayList<>();

        @Override
        public void onEnvelope(Channel channel, Envelope envelope) {
            all.add(envelope);
        }

        /** Whether an envelope with that text as its payload arrived. */
        public boolean contains(String payload) {
            Bytes wanted = Bytes.utf8(payload);
            return all.stream().anyMatch(e -> e.payload().equals(wanted));
        }
    }

    /** The handshake of {@code node}. */
    public static Handshake handshake(NodeId node) {
        return new Handshake(CLUSTER, node, new UUID(1, node.value()), "kit", 1, LIMITS.payloadBytesMax());
    }

    /** Adds settings, given as names and values in turn. */
    public static Map<String, String> with(Map<String, String> settings, String... more) {
        Map<String, String> all = new HashMap<>(settings);
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all;
    }

    /** Creates a transport without a listener, and does not start it. The rig closes it. */
    public Transport create(Handshake handshake, String address, Map<String, String> settings) {
        return create(handshake, address, List.of(), settings);
    }

    /** Creates a transport as {@link #create(Handshake, String, Map)} does, with initial peers. */
    public Transport create(Handshake handshake, String address, List<Member> peers, Map<String, String> settings) {
        Transport transport = provider.create(
                new TransportContext(handshake, address, peers, LIMITS, Settings.of(provider, settings), names));
        open.add(transport);
        return transport;
    }

    /** Starts a transport at a free port, without peers. The rig closes it. */
    public Transport start(NodeId node, EnvelopeListener listener, Map<String, String> settings) {
        Transport transport = create(handshake(node), "localhost:0", settings);
        transport.listen(0, listener);
        transport.start();
        return transport;
    }

    /** Makes {@code peer}, at {@code address}, the only peer of {@code transport}. */
    public static void point(Transport transport, NodeId peer, String address) {
        transport.updatePeers(List.of(Member.voter(peer, address)));
    }

    /** An envelope for the group that {@link #start} listens for. */
    public static Envelope envelope(NodeId from, NodeId to, Bytes payload) {
        return new Envelope(CLUSTER, 0, 0, from, to, 0, payload);
    }

    /** An envelope with a text. */
    public static Envelope envelope(NodeId from, NodeId to, String payload) {
        return envelope(from, to, Bytes.utf8(payload));
    }

    /** The link to a peer. */
    public static PeerLink link(Transport transport, NodeId peer) {
        return transport.links().stream()
                .filter(link -> link.peer().equals(peer))
                .findFirst()
                .orElseThrow();
    }

    /** Why a peer is not connected; empty if it is, or if the reason is unknown. */
    public static String problem(Transport transport, NodeId peer) {
        return link(transport, peer).problem().orElse("");
    }

    /** Waits for a condition, for 30 s at most. */
    public static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("timed out after 30 s waiting for " + what);
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Waits for a connection. */
    public static void awaitConnected(Transport transport, NodeId peer) {
        await("a connection to node " + peer, () -> link(transport, peer).connected());
    }

    /** Repeats an envelope until it arrives: connecting takes time, and envelopes may get lost. */
    public static void sendUntilItArrives(Transport from, NodeId to, String payload, Arrivals at) {
        NodeId sender = from.links().get(0).peer().equals(ONE) ? TWO : ONE;
        await(payload, () -> {
            from.send(Channel.MESSAGES, envelope(sender, to, payload));
            return at.contains(payload);
        });
    }

    @Override
    public void close() {
        open.forEach(Transport::close);
    }
}
