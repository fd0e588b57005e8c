package io.quorate.admin.page;

import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.NodeVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Prevents the displayed time of a node's loss from varying. Each poll computes a slightly different time, since the
 * responses have different ages, so the first time is kept. Thread-safe.
 */
final class LossTimes {

    private static final Duration SAME_LOSS = Duration.ofSeconds(5);

    private final Map<Integer, Instant> known = new HashMap<>();

    /**
     * A copy of {@code verdict} in which the time at which each node was lost is the one first computed for that loss,
     * so that it does not vary from poll to poll.
     */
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
