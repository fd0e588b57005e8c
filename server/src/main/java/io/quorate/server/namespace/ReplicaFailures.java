package io.quorate.server.namespace;

import com.google.common.math.LongMath;
import io.quorate.admin.v1.Namespace;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.NodeParts;
import io.quorate.server.repair.DamagedStore;
import io.quorate.server.repair.NodeRepair;
import io.quorate.server.repair.StoreFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Why replicas have stopped, and their repair. A damaged store is built again from the replica's own snapshot and log,
 * and a damaged snapshot or command is fetched from a peer. Only what neither mends is {@linkplain #isBeyondRepair
 * beyond repair}. Thread-safe; the calls for one group that block must come one at a time.
 */
final class ReplicaFailures {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFailures.class);

    /** The pause before a replica starts again doubles with each failure, up to this. */
    private static final long PAUSE_SECONDS_MAX = 60;

    /** A store, its snapshot and its store again may fail within one repair. */
    private static final int FAILURES_WITHOUT_PAUSE = 3;

    private static final long FORGOTTEN_NANOS = TimeUnit.MINUTES.toNanos(30);

    /**
     * After this long, a replica that waits for its peers is rebuilt if the others have a quorum. They cannot supply
     * what it lacks if they have changed their engine since.
     */
    private static final long FETCH_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /** @param repair until it ends, the replica stays closed */
    private record Failure(String problem, boolean isBeyondRepair, Future<?> repair) {
        Failure(String problem, boolean isBeyondRepair) {
            this(problem, isBeyondRepair, CompletableFuture.allOf());
        }
    }

    /** The failures that have followed each other closely, and the time of the last. */
    private record Series(int count, long lastNanos) {}

    private final NestedNode node;
    private final NodeConfig config;
    private final LongSupplier nanoTime;
    private final IntConsumer onDamage;
    private final Map<Integer, Failure> failures = new ConcurrentHashMap<>();

    /** The groups whose last failure is due to this node's build or settings. */
    private final Set<Integer> unsupported = ConcurrentHashMap.newKeySet();

    /** Outlasts a replica, since the one that takes its place may fail in the same way. */
    private final Map<Integer, Series> series = new ConcurrentHashMap<>();

    /** @param onDamage receives the group of each replica that is damaged or diverged */
    ReplicaFailures(NestedNode node, NodeConfig config, LongSupplier nanoTime, IntConsumer onDamage) {
        this.node = node;
        this.config = config;
        this.nanoTime = nanoTime;
        this.onDamage = onDamage;
    }

    /** Records the failure of a replica that is closed, and begins its repair. Blocks. */
    void add(Namespace namespace, ConsensusError why) {
        int group = namespace.getGroup();
        long now = nanoTime.getAsLong();
        series.merge(
                group,
                new Series(1, now),
                (earlier, first) ->
                        now - earlier.lastNanos() > FORGOTTEN_NANOS ? first : new Series(earlier.count() + 1, now));
        if (why instanceof ConsensusError.Corrupt || why instanceof ConsensusError.Diverged) {
            onDamage.accept(group);
        }
        if (why instanceof ConsensusError.Mismatch || why instanceof ConsensusError.Invalid) {
            unsupported.add(group);
        } else {
            unsupported.remove(group);
        }
        Failure failure = repair(namespace, why);
        Failure earlier = failures.put(group, failure);
        if (earlier == null || !earlier.problem().equals(failure.problem())) {
            LOG.error(
                    "the replica of namespace {} at node {} has stopped: {}",
                    namespace.getName(),
                    config.self(),
                    failure.problem());
        }
    }

    private Failure repair(Namespace namespace, ConsensusError why) {
        ReplicaFolder folder = ReplicaFolder.of(config, namespace.getGroup());
        if (why instanceof ConsensusError.Diverged) {
            return Files.exists(folder.evidence())
                    ? new Failure(
                            why.message()
                                    + "; it has diverged before, so it is rebuilt only after you move "
                                    + folder.evidence()
                                    + " away",
                            false)
                    : new Failure(why.message() + "; it is rebuilt from the others", true);
        }
        if (!(why instanceof ConsensusError.Corrupt damage)
                || !NodeRepair.isOn(config)
                || node.failure().isPresent()) {
            return new Failure(why.message(), false);
        }
        Optional<Path> denied = new StoreFolder(folder.path()).firstDenied();
        if (denied.isPresent()) {
            return new Failure("permission is denied for " + denied.get(), false);
        }
        if (node.hasGaps(namespace.getGroup())) {
            return repairLog(namespace);
        }
        return new NodeParts(config.forNamespace(folder.path(), namespace.getEngine())).isInStore(damage)
                ? repairStore(folder, damage)
                : repairSnapshot(namespace.getGroup(), damage);
    }

    private Failure repairLog(Namespace namespace) {
        return new Failure(
                "its records in %s are damaged, and it waits for another replica that has them. If there is none, save its data with 'quorate cluster salvage --namespace %s', or take a backup's; then delete the namespace, and create it from that file"
                        .formatted(ReplicaFolder.logOf(config), namespace.getName()),
                false,
                node.repair(namespace.getGroup()).orElseGet(CompletableFuture::allOf));
    }

    private static Failure repairStore(ReplicaFolder folder, ConsensusError.Corrupt damage) {
        try {
            new DamagedStore(folder.path()).setAside();
            return new Failure(damage.message() + "; the store is built again from the snapshot and the log", false);
        } catch (ConsensusException e) {
            return new Failure(e.error().message(), false);
        }
    }

    private Failure repairSnapshot(int group, ConsensusError.Corrupt damage) {
        return node.repair(group)
                .map(fetch -> new Failure(damage.message() + "; it waits for a peer's snapshot", false, fetch))
                .orElseGet(() -> new Failure(damage.message() + "; it is rebuilt once the others have a quorum", true));
    }

    /** Throws while a replica must stay closed. */
    void requireDue(int group) {
        Failure failure = failures.get(group);
        if ((failure != null && !failure.repair().isDone()) || isPaused(series.get(group))) {
            throw new IllegalStateException("it has failed several times, and starts again within a minute");
        }
    }

    private boolean isPaused(@Nullable Series failed) {
        if (failed == null || failed.count() <= FAILURES_WITHOUT_PAUSE) {
            return false;
        }
        long seconds = LongMath.saturatedPow(2, failed.count() - FAILURES_WITHOUT_PAUSE);
        return nanoTime.getAsLong() - failed.lastNanos()
                < TimeUnit.SECONDS.toNanos(Math.min(PAUSE_SECONDS_MAX, seconds));
    }

    /** Whether the replica must leave its group, and join it again without its files. */
    boolean isBeyondRepair(int group) {
        Failure failure = failures.get(group);
        return failure != null && (failure.isBeyondRepair() || isOverdue(group, failure));
    }

    private boolean isOverdue(int group, Failure failure) {
        Series failed = series.get(group);
        return failed != null
                && !failure.repair().isDone()
                && nanoTime.getAsLong() - failed.lastNanos() > FETCH_NANOS_MAX;
    }

    Optional<String> problem(int group) {
        return Optional.ofNullable(failures.get(group)).map(Failure::problem);
    }

    boolean isUnsupported(int group) {
        return unsupported.contains(group);
    }

    /** Notes that a replica runs again, or is deleted. */
    void remove(int group) {
        failures.remove(group);
        unsupported.remove(group);
    }
}
