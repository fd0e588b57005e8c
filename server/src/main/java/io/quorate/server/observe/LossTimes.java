package io.quorate.server.observe;

import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.NodeVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps the displayed time at which a node was lost stable. Each poll computes a slightly different
 * time, since the responses have different ages, so the first one is kept. Thread-safe.
 */
final class LossTimes {

    private static final Duration SAME_LOSS = Duration.ofSeconds(5);

    private final Map<Integer, Instant> known = new HashMap<>();

    /** The same verdict, with each time of loss as it was first computed. */
    synchronized ClusterVerdict withFirstLossTimes(ClusterVerdict verdict) {
        return new ClusterVerdict(
                verdict.state(),
                verdict.leader(),
                verdict.nodes().stream().map(this::withFirstLossTimes).toList(),
                verdict.bearableLosses());
    }

    private NodeVerdict withFirstLossTimes(NodeVerdict node) {
        return node.since()
                .map(found -> known.merge(node.node(), found, LossTimes::first))
                .map(node::lostAt)
                .orElse(node);
    }

    private static Instant first(Instant before, Instant found) {
        return Duration.between(before, found).abs().compareTo(SAME_LOSS) < 0 ? before : found;
    }
}
