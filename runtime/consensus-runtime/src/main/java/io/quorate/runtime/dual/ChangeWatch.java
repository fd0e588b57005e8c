package io.quorate.runtime.dual;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.api.TransportChangeStatus;
import io.quorate.api.internal.TypedText;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.ReservedGroups;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out how far the peers are with the change. It sends its {@link ChangeNote} over both ports, so a note that
 * arrives also proves its link. Thread-safe.
 *
 * <p>A node before or after the change sends no notes, and may be of a release that has none. It is known by its
 * silence at a main port that is connected.
 */
public final class ChangeWatch {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeWatch.class);

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** For how long a note counts, and a peer must be without one to count as having one port. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Heard(ChangeNote note, long nanos) {}

    private final DualTransport transport;
    private final Supplier<List<PeerLink>> peers;
    private final BooleanSupplier hasFailed;
    private final Lanes lanes;
    private final Port main;
    private final Port second;

    /** Since when each peer has been connected only at its main port, and has sent no note. */
    private final Map<NodeId, Long> quietSinceNanos = new HashMap<>();

    private @Nullable ChangeReport report;
    private long reportNanos;

    /** Used on the loop lane. */
    private String logged = "";

    /**
     * Creates a watch that sends nothing yet.
     *
     * @param peers the links to the nodes that count; one of another history is not connected
     * @param hasFailed a node that has failed sends no notes, so that its peers do not count on it
     * @param lanes the watch ends when they close
     */
    public ChangeWatch(
            DualTransport transport, Supplier<List<PeerLink>> peers, BooleanSupplier hasFailed, Lanes lanes) {
        this.transport = transport;
        this.peers = peers;
        this.hasFailed = hasFailed;
        this.lanes = lanes;
        this.main = new Port(transport.main);
        this.second = new Port(transport.second);
    }

    /** Begins to exchange notes. */
    public void start() {
        main.listen();
        second.listen();
        lanes.loop(this::tick);
    }

    /** Never blocks. */
    public TransportChangeStatus status() {
        return report().status();
    }

    private void tick() {
        ChangeReport now = report();
        if (!hasFailed.getAsBoolean()) {
            List<NodeId> all = peers.get().stream().map(PeerLink::peer).toList();
            main.send(now.own(), all);
            second.send(now.own(), all);
        }
        String message = now.status().concern().message();
        if (!message.equals(logged)) {
            logged = message;
            LOG.info("node {}: {}", transport.handshake.node(), message);
        }
        lanes.loopAfter(PERIOD_NANOS, this::tick);
    }

    /** Each of a node's groups may ask, and the lane may hang on a disk. */
    private synchronized ChangeReport report() {
        long now = lanes.nanoTime();
        if (report == null || now - reportNanos >= PERIOD_NANOS / 2) {
            report = observe(now);
            reportNanos = now;
        }
        return report;
    }

    private ChangeReport observe(long now) {
        List<PeerLink> links = peers.get();
        List<NodeId> all = links.stream().map(PeerLink::peer).toList();
        List<NodeId> up =
                links.stream().filter(PeerLink::connected).map(PeerLink::peer).toList();
        main.update(up, now);
        second.update(up, now);
        Map<NodeId, ChangeNote> notes = new HashMap<>();
        up.forEach(peer -> newestNote(peer).ifPresent(note -> notes.put(peer, note)));
        Set<NodeId> single = withOnePort(up, notes.keySet(), now);
        ChangeNote own = new ChangeNote(
                transport.change.step(),
                target(),
                transport.change.portOffset(),
                without(all, peer -> main.reaches(peer) || single.contains(peer)),
                without(all, second::reaches));
        notes.put(transport.handshake.node(), own);
        return new ChangeReport(transport.handshake.node(), all, notes, single, main.links, second.links);
    }

    private Optional<ChangeNote> newestNote(NodeId peer) {
        return Stream.of(main, second)
                .flatMap(port -> Stream.ofNullable(port.heard.get(peer)))
                .max((one, other) -> Long.signum(one.nanos - other.nanos))
                .map(Heard::note);
    }

    private Set<NodeId> withOnePort(List<NodeId> up, Set<NodeId> withNotes, long now) {
        List<NodeId> quiet = without(up, peer -> withNotes.contains(peer) || second.isConnected(peer));
        quietSinceNanos.keySet().retainAll(quiet);
        quiet.forEach(peer -> quietSinceNanos.putIfAbsent(peer, now));
        return quietSinceNanos.entrySet().stream()
                .filter(since -> now - since.getValue() >= SILENCE_NANOS)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static List<NodeId> without(List<NodeId> nodes, Predicate<NodeId> isLeftOut) {
        return nodes.stream().filter(isLeftOut.negate()).toList();
    }

    private String target() {
        boolean hasTls = transport.second.tls().isOn();
        return TypedText.word(transport.change.transport()) + (hasTls ? " with TLS" : " without TLS");
    }

    /** One of the two ports, and what has arrived there. */
    private final class Port {

        private final Transport ofPort;
        private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();
        private Map<NodeId, PeerLink> links = Map.of();

        Port(Transport ofPort) {
            this.ofPort = ofPort;
        }

        void listen() {
            ofPort.listen(
                    ReservedGroups.TRANSPORT_CHANGE, EnvelopeListener.prompt((channel, envelope) -> onNote(envelope)));
        }

        /** Leaves out the links that are not connected, which would count the note as dropped. */
        void send(ChangeNote note, List<NodeId> to) {
            for (PeerLink link : ofPort.links()) {
                if (link.connected() && to.contains(link.peer())) {
                    ofPort.send(
                            Channel.MESSAGES,
                            new Envelope(
                                    transport.handshake.cluster(),
                                    ReservedGroups.TRANSPORT_CHANGE,
                                    0,
                                    transport.handshake.node(),
                                    link.peer(),
                                    0,
                                    note.encode()));
                }
            }
        }

        private void onNote(Envelope envelope) {
            try {
                heard.put(envelope.from(), new Heard(ChangeNote.decode(envelope.payload()), lanes.nanoTime()));
            } catch (IllegalArgumentException e) {
                LOG.warn("node {} sent an invalid message: {}", envelope.from(), e.getMessage());
            }
        }

        /** Looks at the links, and forgets the notes that are old, or of nodes that are down. */
        void update(List<NodeId> up, long now) {
            links = Routes.linksByPeer(ofPort);
            heard.keySet().retainAll(up);
            heard.values().removeIf(last -> now - last.nanos >= SILENCE_NANOS);
        }

        boolean isConnected(NodeId peer) {
            PeerLink link = links.get(peer);
            return link != null && link.connected();
        }

        boolean reaches(NodeId peer) {
            return isConnected(peer) && heard.containsKey(peer);
        }
    }
}
