package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The meters of one replica in one registry: its status, its backups, its engine's counters, and its peers. This class
 * is for code that assembles a replica from its parts, as a server does; applications use {@link ReplicaMetrics}.
 */
public final class ReplicaMeters implements AutoCloseable {

    private final MeterFactory meters;
    private final MeterSource source;
    private final List<Meter> status;
    private final KeyedMeters<String> counters;
    private final KeyedMeters<NodeId> peers;
    private boolean isClosed;

    /**
     * Registers the gauges for the replica's status. The meters for engine counters and peers are registered by
     * {@link #update}.
     */
    public ReplicaMeters(MeterRegistry registry, Tags common, MeterSource source) {
        this.meters = new MeterFactory(registry, "quorate.", common);
        this.source = source;
        this.status = new ArrayList<>(bindStatus());
        BackupMeters backups =
                new BackupMeters(meters, () -> source.backupStatus().stream().toList());
        status.addAll(backups.bind());
        status.add(backups.bindPosition());
        this.counters = new KeyedMeters<>(registry, this::bindCounter);
        this.peers = new KeyedMeters<>(registry, this::bindPeer);
    }

    /** Registers the meters of new counters and members, and removes those of former ones. */
    public synchronized void update() {
        if (isClosed) {
            return;
        }
        EngineStatus now = source.status();
        Set<NodeId> others = now.membership().members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(now.node()))
                .collect(Collectors.toSet());
        counters.follow(source.counters().keySet());
        peers.follow(others);
    }

    private List<Meter> bindStatus() {
        return List.of(
                meters.gauge(
                        "running",
                        "1 if the replica runs; 0 while it starts, and after it has failed.",
                        () -> source.isRunning() ? 1 : 0),
                status("leading", "1 if the node believes that it leads.", s -> s.leading() ? 1 : 0),
                status(
                        "leader",
                        "The ID of the leader, as far as the node knows; 0 if it knows none.",
                        s -> s.leader().map(NodeId::value).orElse(0)),
                status("epoch", "The newest epoch that the node has seen.", EngineStatus::epoch),
                status("decided.position", "The newest position known to be decided.", EngineStatus::decided),
                status("applied.position", "The newest position that the state contains.", EngineStatus::applied),
                status(
                        "snapshot.position",
                        "The position of the newest snapshot; 0 if none.",
                        EngineStatus::snapshotPosition),
                status(
                        "voters",
                        "The number of members that vote.",
                        s -> s.membership().members().stream()
                                .filter(Member::isVoter)
                                .count()));
    }

    private Meter status(String name, String description, ToDoubleFunction<EngineStatus> value) {
        return meters.gauge(name, description, () -> value.applyAsDouble(source.status()));
    }

    private List<Meter> bindCounter(String name) {
        return List.of(meters.counter(
                "engine." + name.replace('_', '.'),
                CounterDescriptions.of(name),
                () -> source.counters().getOrDefault(name, 0L)));
    }

    private List<Meter> bindPeer(NodeId node) {
        MeterFactory ofPeer = meters.tagged("peer", node.toString());
        List<Meter> bound = new ArrayList<>(new LinkMeters(meters, node, source::links).bind());
        bound.add(ofPeer.gauge(
                "peer.lag.positions",
                "Decided positions that the peer is not known to have; NaN except at the leader.",
                () -> lag(node)));
        bound.add(ofPeer.gauge(
                "peer.since.contact.seconds",
                "The time since the last contact with the peer.",
                () -> secondsSinceContact(node)));
        return bound;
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

    /** Removes all meters from the registry. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            status.forEach(meters.registry()::remove);
            counters.close();
            peers.close();
        }
    }
}
