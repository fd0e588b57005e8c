package io.quorate.server.disk;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.kv.KvStore;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Scheduler;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns deletions into free space while this node's disk is full. Deleted data lies in the store's files, in the
 * snapshot and in the log. So the store is compacted first, and then a new snapshot replaces the old one and the log.
 */
public final class SpaceRecovery implements NodeService {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceRecovery.class);

    private static final long PERIOD_MILLIS = 1_000;

    /** The work goes on for this many rounds after writes have resumed, to give them more room. */
    private static final int ROUNDS_AFTERWARDS = 30;

    /** A snapshot waits at most this many rounds for the compaction, which deletions prolong. */
    private static final int UNSETTLED_ROUNDS_MAX = 30;

    /** Another snapshot is worth a try once this much space was freed, or this many entries came. */
    private static final long FREED_BYTES_MIN = 1 << 20;

    private static final long ENTRIES_MIN = 10_000;

    private final Supplier<Reserve.Space> disk;
    private final BooleanSupplier compaction;
    private final ConsensusEngine engine;
    private final boolean hasLog;
    private final Scheduler scheduler;

    private CompletableFuture<?> snapshot = CompletableFuture.completedFuture(null);
    private int roundsLeft;
    private int unsettledRounds;

    /** The least free space since the last try of a snapshot. */
    private long leastFreeBytes;

    private long triedPosition;
    private boolean isSnapshotDue;

    public SpaceRecovery(
            NodeConfig config, DiskMonitor disk, KvStore store, ConsensusEngine engine, Scheduler scheduler) {
        this(disk::space, store::reclaimSpace, engine, config.mode() != DeploymentMode.STANDALONE, scheduler);
    }

    /** @param compaction advances the store's compaction, and returns whether it has finished */
    SpaceRecovery(
            Supplier<Reserve.Space> disk,
            BooleanSupplier compaction,
            ConsensusEngine engine,
            boolean hasLog,
            Scheduler scheduler) {
        this.disk = disk;
        this.compaction = compaction;
        this.engine = engine;
        this.hasLog = hasLog;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        scheduler.everyBlocking(PERIOD_MILLIS, this::round);
    }

    void round() {
        Reserve.Space space = disk.get();
        // The first round only waits, until the reserve is free and the last writes have ended.
        boolean isFirst = space.full() && roundsLeft == 0;
        isSnapshotDue |= isFirst;
        roundsLeft = space.full() ? ROUNDS_AFTERWARDS : Math.max(0, roundsLeft - 1);
        if (isFirst || roundsLeft == 0 || !snapshot.isDone()) {
            return;
        }
        leastFreeBytes = Math.min(leastFreeBytes, space.freeBytes());
        if ((compact() || ++unsettledRounds >= UNSETTLED_ROUNDS_MAX) && hasLog) {
            unsettledRounds = 0;
            snapshotIfDue(space.freeBytes());
        }
    }

    private boolean compact() {
        try {
            return compaction.getAsBoolean();
        } catch (ConsensusException | UncheckedIOException e) {
            // The next write, or the scrub, reports what is wrong with the store.
            LOG.debug("the store cannot reclaim space", e);
            return false;
        }
    }

    private void snapshotIfDue(long freeBytes) {
        EngineStatus status = engine.status();
        isSnapshotDue |=
                freeBytes - leastFreeBytes >= FREED_BYTES_MIN || status.applied() - triedPosition >= ENTRIES_MIN;
        if (isSnapshotDue && status.applied() > status.snapshotPosition()) {
            isSnapshotDue = false;
            leastFreeBytes = freeBytes;
            triedPosition = status.applied();
            snapshot = engine.snapshot().toCompletableFuture();
        }
    }
}
