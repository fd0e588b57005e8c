package io.quorate.bench.failover;

import io.quorate.api.NodeId;
import io.quorate.bench.failover.ServerCluster.PositionedDigest;
import io.quorate.bench.failover.ServerCluster.ServerStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Waits for the nodes of a cluster. A wait in vain ends with an {@link IllegalStateException}. */
public final class ClusterWaits {

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_MILLIS = 20;

    private final String name;
    private final ServerCluster servers;

    public ClusterWaits(String name, ServerCluster servers) {
        this.name = name;
        this.servers = servers;
    }

    /** Starts all nodes, and waits until one leads. */
    public void start() throws IOException, InterruptedException {
        for (NodeId node : servers.nodes()) {
            servers.start(node);
        }
        for (NodeId node : servers.nodes()) {
            await("node " + node + " to answer", () -> servers.status(node).isPresent());
        }
        await("a leader", () -> leader().isPresent());
    }

    /** The node that leads the newest epoch. */
    private Optional<NodeId> leader() {
        Map<NodeId, ServerStatus> leading = new HashMap<>();
        for (NodeId node : servers.nodes()) {
            servers.status(node)
                    .filter(ServerStatus::leading)
                    .ifPresent(status -> leading.put(node, status));
        }
        return leading.entrySet().stream()
                .max(Comparator.comparing(entry -> entry.getValue().epoch()))
                .map(Map.Entry::getKey);
    }

    public NodeId awaitLeader() throws InterruptedException {
        Set<NodeId> found = new HashSet<>();
        await(
                "a leader",
                () -> {
                    leader().ifPresent(found::add);
                    return !found.isEmpty();
                });
        return found.iterator().next();
    }

    /** Starts a node, and returns how many nanoseconds it took until it had caught up. */
    public long restart(NodeId node) throws IOException, InterruptedException {
        long started = System.nanoTime();
        servers.start(node);
        await("node " + node + " to come back", () -> servers.status(node).isPresent());
        long decided = decided();
        await("node " + node + " to catch up", () -> hasApplied(node, decided));
        return System.nanoTime() - started;
    }

    private boolean hasApplied(NodeId node, long position) {
        return servers.status(node).filter(now -> now.applied() >= position).isPresent();
    }

    /** The newest position that any node knows to be decided. */
    private long decided() {
        long decided = 0;
        for (NodeId node : servers.nodes()) {
            decided = Math.max(decided, servers.status(node).map(ServerStatus::decided).orElse(0L));
        }
        return decided;
    }

    /**
     * Waits until all nodes have applied the same positions, and returns their distinct digests. A
     * status may lag behind its node, so only the digests' own positions prove this.
     */
    public Set<String> awaitDigests() throws InterruptedException {
        List<PositionedDigest> all = new ArrayList<>();
        await(
                "all nodes to hold the same positions",
                () -> {
                    all.clear();
                    if (isSettled()) {
                        servers.nodes().forEach(node -> all.add(servers.positionedDigest(node)));
                    }
                    return all.stream().map(PositionedDigest::position).distinct().count() == 1;
                });
        return all.stream().map(PositionedDigest::digest).collect(Collectors.toSet());
    }

    private boolean isSettled() {
        long decided = decided();
        return servers.nodes().stream().allMatch(node -> hasApplied(node, decided));
    }

    public void await(String what, BooleanSupplier condition) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        name
                                + ": waited "
                                + TimeUnit.NANOSECONDS.toSeconds(PATIENCE_NANOS)
                                + " s in vain for "
                                + what);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }
}
