package io.quorate.server.disk;

import io.quorate.kv.state.HistoryExtent;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Pushes deleted values out of the history while disks are full. Old versions stay readable until enough newer ones
 * exist, and no client creates any then. So the leader proposes no-op commands. They also push old commands out of the
 * part of the log that is kept behind a snapshot.
 */
final class HistoryFlush {

    /** A smaller history frees too little to pay for the no-ops' space in the log. */
    private static final long HISTORY_BYTES_MIN = 16 << 20;

    /** Twice the entries that engines keep behind a snapshot by default, so that a snapshot falls among them. */
    static final int LOG_ENTRIES = 20_000;

    private static final long DELAY_MILLIS = 2_000;
    static final int BATCH_MAX = 512;

    /**
     * A value that leaves the history is written to its column family before its old place is freed. So about this many
     * bytes leave at a time, with a pause for the store's compaction.
     */
    private static final long STEP_BYTES = 1 << 20;

    private static final long STEP_MILLIS = 100;

    private final Supplier<HistoryExtent> history;
    private final Supplier<CompletionStage<Long>> noOp;
    private final BooleanSupplier isNeeded;
    private final RecurringTask task;

    /** The newest version that is to leave the history; 0 if no flush is in progress. */
    private long goal;

    private volatile boolean hasRemovals;
    private final AtomicInteger entriesLeft = new AtomicInteger();

    /**
     * @param noOp proposes a command that does nothing
     * @param isNeeded whether this node leads, and a voter's disk is full
     */
    HistoryFlush(
            Supplier<HistoryExtent> history,
            Supplier<CompletionStage<Long>> noOp,
            BooleanSupplier isNeeded,
            Scheduler scheduler) {
        this.history = history;
        this.noOp = noOp;
        this.isNeeded = isNeeded;
        this.task = new RecurringTask(scheduler, DELAY_MILLIS, this::step);
    }

    /** Notes that the log may have new, large commands, which the next removal is to push out. */
    void logHasGrown() {
        entriesLeft.set(LOG_ENTRIES);
    }

    void onRemoval() {
        if (!hasRemovals) {
            hasRemovals = true;
            task.runWithin(DELAY_MILLIS);
        }
    }

    private CompletionStage<Long> step() {
        if (isNeeded.getAsBoolean() && entriesLeft.get() > 0) {
            entriesLeft.addAndGet(-BATCH_MAX);
            return propose(BATCH_MAX).thenApply(done -> 0L);
        }
        HistoryExtent now = history.get();
        if (goal == 0) {
            goal = hasRemovals && now.bytes() >= HISTORY_BYTES_MIN ? now.newest() : 0;
            hasRemovals = false;
        }
        if (now.versions() == 0 || now.first() > goal || !isNeeded.getAsBoolean()) {
            goal = 0;
            return RecurringTask.againAfter(hasRemovals ? DELAY_MILLIS : RecurringTask.IDLE);
        }
        long leaving = Math.max(1, STEP_BYTES * now.versions() / Math.max(1, now.bytes()));
        return propose(Math.min(BATCH_MAX, now.versionsUntilFirstLeaves() - 1 + leaving))
                .thenApply(done ->
                        STEP_MILLIS * Math.max(0, now.bytes() - history.get().bytes()) / STEP_BYTES);
    }

    private CompletionStage<Void> propose(long count) {
        return CompletableFuture.allOf(Stream.generate(noOp)
                .limit(count)
                .map(CompletionStage::toCompletableFuture)
                .toArray(CompletableFuture[]::new));
    }
}
