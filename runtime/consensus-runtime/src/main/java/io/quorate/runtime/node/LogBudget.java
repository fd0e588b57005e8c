package io.quorate.runtime.node;

import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.host.HostedReplica;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the total log size of all groups within {@link NodeLimits#logBytesMax}. Above that limit, the groups with the
 * largest logs take snapshots and compact their logs. A group takes no snapshot while its log is smaller than its
 * current snapshot, so snapshots never write more than the log does. Used on the node's loop lane.
 */
final class LogBudget {

    /** Each command counts as at least this many bytes, to account for its in-memory index entry. */
    private static final long COMMAND_BYTES_MIN = 256;

    /**
     * After this many calls of {@link #check}, a group may be compacted again even without new commands: the last
     * compaction may have kept records for a peer that was catching up.
     */
    private static final int RETRY_CHECKS = 20;

    private record Weighed(HostedGroup group, long bytes) {}

    private final SharedParts node;
    private final IntFunction<@Nullable HostedGroup> groups;
    private final GroupChanges.Watch watch;

    private final Set<HostedGroup> compacting = new HashSet<>();

    /** The position at which each group was last compacted. */
    private final Map<HostedGroup, Long> compactedAt = new HashMap<>();

    /** The last known log size of each open group, by its number. Their sum is totalBytes. */
    private final Map<Integer, Weighed> weights = new TreeMap<>();

    private long totalBytes;
    private long checks;

    LogBudget(SharedParts node, IntFunction<@Nullable HostedGroup> groups) {
        this.node = node;
        this.groups = groups;
        this.watch = node.changes().watch();
    }

    void check() {
        compacting.removeIf(HostedGroup::isClosed);
        long before = totalBytes;
        watch.visit(this::update);
        Invariant.check(
                !weights.isEmpty() || totalBytes == 0, "no group is open, but %d bytes of log are counted", totalBytes);
        boolean isRetry = ++checks % RETRY_CHECKS == 0;
        if (isRetry) {
            compactedAt.clear();
        }
        if ((totalBytes != before || isRetry)
                && totalBytes > node.plan().nodeLimits().logBytesMax()) {
            compactLargest();
        }
    }

    /** Measures a group's log again. Returns whether the group is awake, in which case its log may grow. */
    private boolean update(int number) {
        HostedGroup group = groups.apply(number);
        boolean isAwake = group != null && !group.isAsleep();
        Weighed now = group == null ? null : new Weighed(group, weigh(group));
        Weighed before = now == null ? weights.remove(number) : weights.put(number, now);
        totalBytes += (now == null ? 0 : now.bytes) - (before == null ? 0 : before.bytes);
        return isAwake;
    }

    private void compactLargest() {

        List<Weighed> all = weights.values().stream()
                .filter(each -> !compacting.contains(each.group))
                .sorted(Comparator.comparingLong(Weighed::bytes).reversed())
                .toList();
        long bytesMax = node.plan().nodeLimits().logBytesMax();
        long total = all.stream().mapToLong(Weighed::bytes).sum();
        for (Weighed next : all) {
            if (total > bytesMax - bytesMax / 4 && isWorthCompacting(next)) {
                total -= next.bytes;
                compact(next.group);
            }
        }
    }

    private static long weigh(HostedGroup group) {
        EngineStatus status = group.engine().status();
        return Math.max(group.logBytes(), COMMAND_BYTES_MIN * (status.applied() - status.snapshotPosition()));
    }

    private boolean isWorthCompacting(Weighed weighed) {
        SwitchableEngine engine = weighed.group.engine();
        EngineStatus status = engine.status();
        return status.health() == EngineStatus.Health.RUNNING
                && status.applied() > compactedAt.getOrDefault(weighed.group, 0L)
                && (status.applied() == status.snapshotPosition() || weighed.bytes >= snapshotBytes(engine));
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
        boolean isFirst = compacting.add(group);
        Invariant.check(isFirst, "group %d is compacted twice at once", group.number());
        group.host()
                .replica()
                .<CompletionStage<?>>map(HostedReplica::compact)
                .orElseGet(group.engine()::snapshot)
                .whenComplete((done, failure) -> node.control().loop(() -> {
                    compacting.remove(group);
                    watch.mark(group.number());
                    if (failure == null) {
                        compactedAt.put(group, applied);
                    }
                }));
    }
}
