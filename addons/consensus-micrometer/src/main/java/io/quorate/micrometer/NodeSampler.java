package io.quorate.micrometer;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Tags;
import io.quorate.api.BackupStatus;
import io.quorate.api.Concern;
import io.quorate.api.EngineStatus;
import io.quorate.api.FailedCommands;
import io.quorate.api.FeedStatus;
import io.quorate.api.NodeStatus;
import io.quorate.api.PeerLink;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.micrometer.FailedCommandMeters.Rejections;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of a node and of all its groups, at most once a second, so that the meters of one scrape share one
 * visit to each group. Thread-safe.
 */
final class NodeSampler {

    /** The engines' counters that are summed over the groups. */
    static final List<String> COUNTERS = List.of(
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
     * @param waiting the number of groups that wait at a failed command
     */
    record Sample(
            NodeStatus status,
            List<PeerLink> links,
            long applyLagMax,
            Map<String, Long> counters,
            Map<String, Long> concernsByKind,
            List<BackupStatus> backups,
            List<FeedStatus> feeds,
            int waiting,
            Rejections rejections) {}

    private final ReplicaNode node;
    private final Clock clock;
    private final Consumer<Sample> listener;
    private final Map<String, Long> sums = new HashMap<>();

    /** The values of {@link #COUNTERS} that the sums already contain, for each open replica. */
    private Map<Replica, long[]> counted = Map.of();

    /** The number of each open replica's rejections that {@link #rejections} already contains. */
    private Map<Replica, Long> rejected = Map.of();

    private Rejections rejections = Rejections.NONE;
    private @Nullable Sample newest;
    private long newestNanos;

    /** @param listener is told each new sample; it must not block */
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
        Map<Integer, Replica> open = new HashMap<>();
        node.groups().forEach(group -> node.replica(group).ifPresent(replica -> open.put(group, replica)));
        Collection<Replica> replicas = open.values();
        int waiting = readFailedCommands(open);
        Map<Replica, long[]> present = new HashMap<>();
        long applyLagMax = 0;
        for (Replica replica : replicas) {
            present.put(replica, addToSums(replica));
            EngineStatus status = replica.engine().status();
            applyLagMax = Math.max(applyLagMax, status.decided() - status.applied());
        }
        counted = present;
        List<Concern> concerns = replicas.stream()
                .flatMap(replica -> replica.concerns().stream())
                .toList();
        return new Sample(
                node.status(),
                node.links(),
                applyLagMax,
                Map.copyOf(sums),
                ConcernMeters.countByKind(concerns),
                replicas.stream()
                        .flatMap(replica -> replica.admin().backupStatus().stream())
                        .toList(),
                replicas.stream()
                        .flatMap(replica -> replica.admin().feedStatus().stream())
                        .toList(),
                waiting,
                rejections);
    }

    /** Adds new rejections to {@link #rejections}, and returns the number of groups that wait. */
    private int readFailedCommands(Map<Integer, Replica> open) {
        Map<Replica, Long> present = new HashMap<>();
        int waiting = 0;
        for (Map.Entry<Integer, Replica> group : open.entrySet()) {
            FailedCommands failed = group.getValue().admin().failedCommands();
            present.put(group.getValue(), failed.rejected());
            long added = failed.rejected() - rejected.getOrDefault(group.getValue(), 0L);
            if (added > 0) {
                rejections = new Rejections(
                        rejections.count() + added,
                        failed.lastRejected(),
                        Tags.of("group", group.getKey().toString()));
            }
            waiting += failed.pending().isPresent() ? 1 : 0;
        }
        rejected = present;
        return waiting;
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
