package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The meters of one replica in one registry: its status, its engine's counters, and its peers. This
 * class is for code that assembles a replica from its parts, as a server does; applications use
 * {@link ReplicaMetrics}.
 */
public final class ReplicaMeters implements AutoCloseable {

    private final MeterRegistry registry;
    private final Tags common;
    private final MeterSource source;
    private final List<Meter> status;
    private final Map<String, List<Meter>> counters = new HashMap<>();
    private final Map<NodeId, List<Meter>> peers = new HashMap<>();
    private boolean isClosed;

    /**
     * Registers the gauges for the replica's status. The meters for engine counters and peers are
     * registered by {@link #update}.
     */
    public ReplicaMeters(MeterRegistry registry, Tags common, MeterSource source) {
        this.registry = registry;
        this.common = common;
        this.source = source;
        this.status = bindStatus();
    }

    /** Registers the meters of new counters and members, and removes those of former ones. */
    public synchronized void update() {
        if (isClosed) {
            return;
        }
        EngineStatus now = source.status();
        Set<NodeId> others =
                now.membership().members().stream()
                        .map(Member::id)
                        .filter(id -> !id.equals(now.node()))
                        .collect(Collectors.toSet());
        follow(counters, source.counters().keySet(), this::bindCounter);
        follow(peers, others, this::bindPeer);
    }

    private <K> void follow(
            Map<K, List<Meter>> bound, Set<K> wanted, Function<K, List<Meter>> bind) {
        bound.forEach(
                (key, meters) -> {
                    if (!wanted.contains(key)) {
                        meters.forEach(registry::remove);
                    }
                });
        bound.keySet().retainAll(wanted);
        wanted.forEach(key -> bound.computeIfAbsent(key, bind));
    }

    private List<Meter> bindStatus() {
        return List.of(
                gauge(
                        "running",
                        "1 if the replica runs; 0 while it starts, and after it has failed.",
                        Tags.empty(),
                        () -> source.isRunning() ? 1 : 0),
                status(
                        "leading",
                        "1 if the node believes that it leads.",
                        s -> s.leading() ? 1 : 0),
                status(
                        "leader",
                        "The ID of the leader, as far as the node knows; 0 if it knows none.",
                        s -> s.leader().map(NodeId::value).orElse(0)),
                status("epoch", "The newest epoch that the node has seen.", EngineStatus::epoch),
                status(
                        "decided.position",
                        "The newest position known to be decided.",
                        EngineStatus::decided),
                status(
                        "applied.position",
                        "The newest position that the state contains.",
                        EngineStatus::applied),
                status(
                        "snapshot.position",
                        "The position of the newest snapshot; 0 if none.",
                        EngineStatus::snapshotPosition),
                status(
                        "voters",
                        "The number of members that vote.",
                        s -> s.membership().members().stream().filter(Member::isVoter).count()));
    }

    private Meter status(String name, String description, ToDoubleFunction<EngineStatus> value) {
        return gauge(name, description, Tags.empty(), () -> value.applyAsDouble(source.status()));
    }

    private List<Meter> bindCounter(String name) {
        return List.of(
                counter(
                        "engine." + name.replace('_', '.'),
                        CounterDescriptions.of(name),
                        Tags.empty(),
                        () -> source.counters().getOrDefault(name, 0L)));
    }

    private List<Meter> bindPeer(NodeId node) {
        Tags tags = Tags.of("peer", node.toString());
        List<Meter> meters = new ArrayList<>(new Link(node, tags).bind());
        meters.add(
                gauge(
                        "peer.lag.positions",
                        "Decided positions that the peer is not known to have; NaN except at the leader.",
                        tags,
                        () -> lag(node)));
        meters.add(
                gauge(
                        "peer.since.contact.seconds",
                        "The time since the last contact with the peer.",
                        tags,
                        () -> secondsSinceContact(node)));
        return meters;
    }

    private double lag(NodeId node) {
        EngineStatus now = source.status();
        return peer(now, node)
                .filter(peer -> peer.matched() >= 0)
                .map(peer -> (double) Math.max(0, now.decided() - peer.matched()))
                .orElse(Double.NaN);
    }

    private double secondsSinceContact(NodeId node) {
        return peer(source.status(), node)
                .filter(peer -> peer.sinceContactMillis() >= 0)
                .map(peer -> peer.sinceContactMillis() / 1e3)
                .orElse(Double.NaN);
    }

    private static Optional<EngineStatus.Peer> peer(EngineStatus status, NodeId node) {
        return status.peers().stream().filter(peer -> peer.id().equals(node)).findFirst();
    }

    private Meter gauge(String name, String description, Tags tags, DoubleSupplier value) {
        return Gauge.builder("quorate." + name, value::getAsDouble)
                .description(description)
                .tags(common.and(tags))
                .register(registry);
    }

    private Meter counter(String name, String description, Tags tags, DoubleSupplier value) {
        // The registry holds only a weak reference to the sampled object. So sample this
        // ReplicaMeters instead of the supplier, which could be garbage collected.
        return FunctionCounter.builder("quorate." + name, this, meters -> value.getAsDouble())
                .description(description)
                .tags(common.and(tags))
                .register(registry);
    }

    /** Removes all meters from the registry. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            status.forEach(registry::remove);
            follow(counters, Set.of(), this::bindCounter);
            follow(peers, Set.of(), this::bindPeer);
        }
    }

    /**
     * The meters of the link to a peer. Until the link exists, its gauges are NaN and its counters
     * 0.
     */
    private final class Link {
        private final NodeId node;
        private final Tags tags;

        Link(NodeId node, Tags tags) {
            this.node = node;
            this.tags = tags;
        }

        List<Meter> bind() {
            return List.of(
                    level("connected", "1 if the link is up.", link -> link.connected() ? 1 : 0),
                    level(
                            "round.trip.seconds",
                            "The round-trip time, smoothed.",
                            link -> link.roundTripNanos() / 1e9),
                    level("queued.envelopes", "Envelopes waiting to be sent.", PeerLink::queued),
                    count("sent.envelopes", "Envelopes sent.", PeerLink::sent),
                    count("sent.bytes", "Payload bytes sent.", PeerLink::sentBytes),
                    count("batches", "Writes to the network.", PeerLink::batches),
                    count("wire.bytes", "Bytes sent, after compression.", PeerLink::wireBytes),
                    count("received.envelopes", "Envelopes received.", PeerLink::received),
                    count("received.bytes", "Payload bytes received.", PeerLink::receivedBytes),
                    count("dropped.envelopes", "Envelopes dropped.", PeerLink::dropped),
                    count("connects", "Connections established.", PeerLink::connects));
        }

        private Meter level(String name, String description, ToDoubleFunction<PeerLink> value) {
            return gauge("link." + name, description, tags, () -> read(value, Double.NaN));
        }

        private Meter count(String name, String description, ToDoubleFunction<PeerLink> value) {
            return counter("link." + name, description, tags, () -> read(value, 0));
        }

        private double read(ToDoubleFunction<PeerLink> value, double ifMissing) {
            return source.links().stream()
                    .filter(link -> link.peer().equals(node))
                    .mapToDouble(value)
                    .findFirst()
                    .orElse(ifMissing);
        }
    }
}
