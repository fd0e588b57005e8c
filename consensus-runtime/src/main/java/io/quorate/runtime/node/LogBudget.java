package io.quorate.runtime.node;

import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.host.HostedReplica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Keeps the records of all groups within {@link NodeLimits#logBytesMax}: beyond it, the groups with
 * the most records take snapshots. A group is spared while its records are smaller than its
 * snapshot, so snapshots never write more than the log does. Used on the node's loop lane.
 */
final class LogBudget {

    /** What a command counts at least, for the memory that indexes it. */
    private static final long COMMAND_BYTES_MIN = 256;

    private record Weighed(HostedGroup group, long bytes) {}

    private final NodeParts node;

    private final Set<HostedGroup> compacting = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The position at which each group was last compacted. */
    private final Map<HostedGroup, Long> compactedAt = new IdentityHashMap<>();

    private long checkedBatches = -1;

    LogBudget(NodeParts node) {
        this.node = node;
    }

    void check(Collection<HostedGroup> groups) {
        long batches = node.storage().batches();
        if (batches == checkedBatches) {
            return;
        }
        checkedBatches = batches;
        compacting.removeIf(HostedGroup::isClosed);
        compactedAt.keySet().removeIf(HostedGroup::isClosed);
        List<Weighed> all = new ArrayList<>();
        groups.stream()
                .filter(group -> !compacting.contains(group))
                .forEach(group -> all.add(new Weighed(group, weigh(group))));
        long bytesMax = node.plan().nodeLimits().logBytesMax();
        long total = all.stream().mapToLong(Weighed::bytes).sum();
        if (total <= bytesMax) {
            return;
        }
        all.sort(Comparator.comparingLong(Weighed::bytes).reversed());
        for (Weighed next : all) {
            if (total > bytesMax - bytesMax / 4 && isWorthCompacting(next)) {
                total -= next.bytes;
                compact(next.group);
            }
        }
    }

    private static long weigh(HostedGroup group) {
        EngineStatus status = group.engine().status();
        return Math.max(
                group.logBytes(),
                COMMAND_BYTES_MIN * (status.applied() - status.snapshotPosition()));
    }

    private boolean isWorthCompacting(Weighed weighed) {
        SwitchableEngine engine = weighed.group.engine();
        EngineStatus status = engine.status();
        return status.health() == EngineStatus.Health.RUNNING
                && status.applied() > compactedAt.getOrDefault(weighed.group, 0L)
                && (status.applied() == status.snapshotPosition()
                        || weighed.bytes >= snapshotBytes(engine));
    }

    private static long snapshotBytes(SwitchableEngine engine) {
        try {
            return engine.generation()
                    .flatMap(generation -> engine.snapshots(generation).current())
                    .map(SnapshotInfo::size)
                    .orElse(0L);
        } catch (ConsensusException closedMeanwhile) {
            return Long.MAX_VALUE;
        }
    }

    private void compact(HostedGroup group) {
        long applied = group.engine().status().applied();
        compacting.add(group);
        group.host()
                .replica()
                .<CompletionStage<?>>map(HostedReplica::compact)
                .orElseGet(group.engine()::snapshot)
                .whenComplete(
                        (done, failure) ->
                                node.control()
                                        .loop(
                                                () -> {
                                                    compacting.remove(group);
                                                    if (failure == null) {
                                                        compactedAt.put(group, applied);
                                                    }
                                                }));
    }
}
