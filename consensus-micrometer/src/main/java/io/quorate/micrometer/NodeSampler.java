package io.quorate.micrometer;

import io.micrometer.core.instrument.Clock;
import io.quorate.api.BackupStatus;
import io.quorate.api.Concern;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of a node and of all its groups, at most once a second, so that the meters of
 * one scrape share one visit to each group. Thread-safe.
 */
final class NodeSampler {

    /** The engines' counters that are summed over the groups. */
    static final List<String> COUNTERS =
            List.of(
                    "proposals",
                    "reads",
                    "positions_decided",
                    "record_bytes_appended",
                    "messages_sent",
                    "messages_received",
                    "messages_dropped",
                    "events_leader_changed",
                    "events_snapshot_taken",
                    "events_snapshot_installed",
                    "events_snapshot_failed");

    private static final long AGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    /**
     * @param applyLagMax the most positions that any group has decided but not applied
     * @param counters the sums of {@link #COUNTERS}, which never fall, even if a group is closed
     */
    record Sample(
            NodeStatus status,
            List<PeerLink> links,
            long applyLagMax,
            Map<String, Long> counters,
            Map<String, Long> concernsByKind,
            List<BackupStatus> backups) {}

    private final ReplicaNode node;
    private final Clock clock;
    private final Consumer<Sample> listener;
    private final Map<String, Long> sums = new HashMap<>();

    /** The values of {@link #COUNTERS} that the sums already contain, for each open replica. */
    private Map<Replica, long[]> counted = Map.of();

    private @Nullable Sample newest;
    private long newestNanos;

    /**
     * @param listener is told each new sample; it must not block
     */
    NodeSampler(ReplicaNode node, Clock clock, Consumer<Sample> listener) {
        this.node = node;
        this.clock = clock;
        this.listener = listener;
    }

    synchronized Sample sample() {
        if (newest == null || clock.monotonicTime() - newestNanos >= AGE_NANOS_MAX) {
            newest = read();
            newestNanos = clock.monotonicTime();
            listener.accept(newest);
        }
        return newest;
    }

    private Sample read() {
        List<Replica> replicas =
                node.groups().stream().flatMap(group -> node.replica(group).stream()).toList();
        Map<Replica, long[]> present = new HashMap<>();
        long applyLagMax = 0;
        for (Replica replica : replicas) {
            present.put(replica, addToSums(replica));
            EngineStatus status = replica.engine().status();
            applyLagMax = Math.max(applyLagMax, status.decided() - status.applied());
        }
        counted = present;
        List<Concern> concerns =
                replicas.stream().flatMap(replica -> replica.concerns().stream()).toList();
        return new Sample(
                node.status(),
                node.links(),
                applyLagMax,
                Map.copyOf(sums),
                ConcernMeters.countByKind(concerns),
                replicas.stream()
                        .flatMap(replica -> replica.admin().backupStatus().stream())
                        .toList());
    }

    private long[] addToSums(Replica replica) {
        Map<String, Long> counters = replica.engine().counters();
        long[] values = counted.getOrDefault(replica, new long[COUNTERS.size()]);
        for (int i = 0; i < values.length; i++) {
            long value = counters.getOrDefault(COUNTERS.get(i), 0L);
            // A counter that has fallen belongs to a new engine, and has begun again at 0.
            sums.merge(COUNTERS.get(i), value < values[i] ? value : value - values[i], Long::sum);
            values[i] = value;
        }
        return values;
    }
}
