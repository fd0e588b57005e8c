package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quorate.api.NodeId;
import io.quorate.api.NodeStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.ReplicaNode;
import io.quorate.support.observe.Observers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The meters of one {@link ReplicaNode} in one registry. */
final class NodeMeters {

    private final MeterFactory meters;
    private final NodeSampler sampler;
    private final KeyedMeters<NodeId> peers;
    private final ConcernMeters concerns;
    private final CallMeters calls;
    private final FailedCommandMeters failedCommands;
    private final List<Meter> fixed = new ArrayList<>();

    NodeMeters(MeterRegistry registry, Tags tags, ReplicaNode node) {
        meters = new MeterFactory(registry, "quorate.node.", tags);
        peers = new KeyedMeters<>(registry, this::bindPeer);
        // A sample is taken while the registry reads a meter, when it may hold locks of its own.
        sampler = new NodeSampler(
                node,
                registry.config().clock(),
                sample -> ForkJoinPool.commonPool().execute(() -> update(sample)));
        concerns = new ConcernMeters(meters, () -> sampler.sample().concernsByKind());
        failedCommands = new FailedCommandMeters(meters, () -> sampler.sample().rejections());
        calls = CallMeters.bind(meters, Observers.of(node));
        bindStatus();
        fixed.addAll(new BackupMeters(meters, () -> sampler.sample().backups()).bind());
        fixed.addAll(new FeedMeters(meters, () -> sampler.sample().feeds()).bind());
        NodeSampler.COUNTERS.forEach(this::bindCounter);
        update(sampler.sample());
    }

    private void update(NodeSampler.Sample sample) {
        peers.follow(sample.links().stream().map(PeerLink::peer).collect(Collectors.toSet()));
    }

    private void bindStatus() {
        status("failed", "1 if an error has stopped the node.", s -> s.failure().isPresent() ? 1 : 0);
        status("groups.stored", "The groups that the node stores.", NodeStatus::groups);
        status("groups.open", "The groups that are open.", NodeStatus::open);
        status("groups.leading", "The groups that the node leads.", NodeStatus::leading);
        status("groups.leaderless", "Open groups without a known leader.", NodeStatus::leaderless);
        status("groups.asleep", "Open groups that are idle and paused.", NodeStatus::asleep);
        status("groups.failed", "Open groups that an error has stopped.", NodeStatus::failed);
        fixed.add(meters.gauge(
                "groups.waiting",
                "Open groups that wait at a failed command.",
                () -> sampler.sample().waiting()));
        status("request.bytes", "The bytes of pending requests.", NodeStatus::requestBytes);
        status("log.bytes", "The size of the log.", NodeStatus::logBytes);
        fixed.add(meters.counter(
                "log.syncs",
                "Syncs of the log.",
                () -> sampler.sample().status().logSyncs()));
        fixed.add(meters.gauge(
                "apply.lag.positions",
                "The most positions that any group has decided but not applied.",
                () -> sampler.sample().applyLagMax()));
    }

    private void status(String name, String description, ToDoubleFunction<NodeStatus> value) {
        fixed.add(meters.gauge(
                name, description, () -> value.applyAsDouble(sampler.sample().status())));
    }

    private void bindCounter(String name) {
        fixed.add(meters.counter(
                "engine." + name.replace('_', '.'),
                CounterDescriptions.of(name),
                () -> sampler.sample().counters().getOrDefault(name, 0L)));
    }

    private List<Meter> bindPeer(NodeId peer) {
        return new LinkMeters(meters, peer, () -> sampler.sample().links()).bind();
    }

    void close() {
        fixed.forEach(meters.registry()::remove);
        peers.close();
        calls.close();
        concerns.close();
        failedCommands.close();
    }
}
