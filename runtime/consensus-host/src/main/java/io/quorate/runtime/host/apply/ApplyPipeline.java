package io.quorate.runtime.host.apply;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import io.quorate.support.ApplyCost;
import io.quorate.support.Burst;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies decided commands to the state machine, and completes their proposals with the results. Commands that are
 * decided while one batch is being applied form the next batch.
 *
 * <p>Invariant: positions are added without gaps, and the state machine receives each at most once.
 */
public final class ApplyPipeline {

    private static final int BATCH_DECISIONS_MAX = 4_096;
    private static final long BATCH_BYTES_MAX = 4 << 20;

    /**
     * The maximum number of results that are reported in one {@link Burst}. A burst defers waking other threads until
     * it ends, so this limit lets them start on the first results while the rest are reported.
     */
    private static final int BURST_RESULTS_MAX = 256;

    private record Item(Decision decision, @Nullable PendingProposal proposal) {}

    private record Batch(List<Item> items, long upTo) {}

    /** The end of a batch that the state machine is {@link Holding}. */
    private record Held(List<Item> items, CompletionStage<?> release) {}

    private final GuardedStateMachine stateMachine;
    private final Lanes lanes;
    private final ApplyPace pace;
    private final ApplyCost cost = new ApplyCost();
    private final ObjIntConsumer<PendingProposal> beforeResults;
    private final LongConsumer onApplied;
    private final Consumer<ConsensusException> onFailure;

    // The following fields are used only on the loop lane.
    private final ArrayDeque<Item> queue = new ArrayDeque<>();
    private long queuedBytes;
    private long decided;
    private long handedOver;
    private long handedOverNanos;
    private long applied;
    private boolean busy;
    private boolean isHeld;

    /** Set on the apply lane before a batch is reported, and cleared on the loop lane. */
    private volatile @Nullable Held held;

    /** Set on the loop lane, and cleared on the apply lane. */
    private volatile boolean hasTask;

    /** The highest position passed to the state machine. Apply lane only. */
    private long lastPassed;

    /**
     * @param beforeResults receives, on the apply lane, the newest of a batch's proposals and their number, if it has
     *     any
     * @param onApplied receives, on the apply lane, the last position of each batch after its results were reported
     * @param onFailure receives, on the apply lane, the error that stopped the pipeline; no batch follows
     */
    public ApplyPipeline(
            GuardedStateMachine stateMachine,
            Lanes lanes,
            ApplyPace pace,
            ObjIntConsumer<PendingProposal> beforeResults,
            LongConsumer onApplied,
            Consumer<ConsensusException> onFailure) {
        this.stateMachine = stateMachine;
        this.lanes = lanes;
        this.pace = pace;
        this.beforeResults = beforeResults;
        this.onApplied = onApplied;
        this.onFailure = onFailure;
    }

    /** Sets the position that the state machine has already applied. Call it before any other method. */
    public void startAt(long position) {
        decided = position;
        handedOver = position;
        applied = position;
    }

    /** The highest position up to which all positions are decided. */
    public long decided() {
        return decided;
    }

    /** The newest position that the state machine contains, as far as the loop lane knows. */
    public long applied() {
        return applied;
    }

    public ApplyCost cost() {
        return cost;
    }

    /** As {@link ApplyPace#hurry}. */
    public boolean hurry(long linkNanos) {
        return pace.hurry(linkNanos);
    }

    /** Whether a batch waits for the apply lane, or runs there. */
    public boolean isBusy() {
        return busy;
    }

    /** Whether a task of {@link #runIfIdle} waits for the apply lane, or runs there. */
    public boolean hasTask() {
        return hasTask;
    }

    /** As {@code ApplyLane.runIfIdle}. Loop lane only. */
    public void runIfIdle(Runnable task) {
        if (!busy && !hasTask) {
            hasTask = true;
            lanes.apply(() -> run(task));
        }
    }

    public void add(long position, long epoch, @Nullable Bytes command, @Nullable PendingProposal proposal) {
        Invariant.check(
                position == decided + 1, "position %d enters the pipeline after position %d", position, decided);
        decided = position;
        if (command != null) {
            queue.addLast(new Item(new Decision(position, epoch, command), proposal));
            queuedBytes += command.size();
        }
    }

    /**
     * Submits the next batch to the apply lane, unless a batch is still being applied.
     *
     * @param isAwaited whether a caller may be waiting for the batch; if not, {@link ApplyPace} may delay it
     * @param positionMax the last position that may be applied
     */
    public void advance(boolean isAwaited, long positionMax) {
        long last = Math.min(decided, positionMax);
        if (busy || isHeld || handedOver >= last || (!isAwaited && pace.holds(queue.size(), queuedBytes))) {
            return;
        }
        Batch batch = nextBatch(last);
        Invariant.check(
                batch.upTo() > handedOver, "a batch up to position %d follows one up to %d", batch.upTo(), handedOver);
        busy = true;
        handedOver = batch.upTo();
        long queuedNanos = lanes.nanoTime();
        handedOverNanos = queuedNanos;
        lanes.applyBatch(batch.items().size(), beganNanos -> apply(batch, queuedNanos, beganNanos));
    }

    private Batch nextBatch(long last) {
        int countMax = Math.min(BATCH_DECISIONS_MAX, cost.batchMax());
        List<Item> items = new ArrayList<>(Math.min(queue.size(), countMax));
        long bytes = 0;
        while (hasCommandUpTo(last) && items.size() < countMax && bytes < BATCH_BYTES_MAX) {
            Item item = queue.removeFirst();
            bytes += item.decision().command().size();
            items.add(item);
        }
        queuedBytes -= bytes;
        long upTo =
                hasCommandUpTo(last) ? items.get(items.size() - 1).decision().position() : last;
        return new Batch(items, upTo);
    }

    private boolean hasCommandUpTo(long position) {
        return !queue.isEmpty() && queue.getFirst().decision().position() <= position;
    }

    /**
     * Marks the running batch as finished. Called on the loop lane, once the state machine has applied the batch.
     *
     * @return whether the applied position has advanced; false if a newer snapshot was installed in the meantime
     */
    public boolean batchDone(long upTo) {
        Invariant.check(
                busy && upTo <= handedOver,
                "position %d is reported as applied, and only %d was handed over",
                upTo,
                handedOver);
        busy = false;
        requeueHeld(upTo);
        pace.onBatch(upTo - applied, lanes.nanoTime() - handedOverNanos);
        boolean hasAdvanced = upTo > applied;
        applied = Math.max(applied, upTo);
        return hasAdvanced;
    }

    private void requeueHeld(long reached) {
        Held rest = held;
        if (rest == null) {
            return;
        }
        held = null;
        isHeld = true;
        handedOver = reached;
        for (int i = rest.items().size() - 1; i >= 0; i--) {
            queue.addFirst(rest.items().get(i));
            queuedBytes += queue.getFirst().decision().command().size();
        }
        rest.release().thenRun(() -> pace.onLoop(() -> isHeld = false));
    }

    /** Records that a snapshot has moved the state machine to {@code position}. Loop lane only. */
    public void restoredTo(long position) {
        applied = Math.max(applied, position);
    }

    /**
     * Drops the queued decisions that an installed snapshot covers, and continues after it. Called on the loop lane, in
     * order with {@link #add}.
     */
    public void jumpTo(long position) {
        Invariant.check(
                position <= applied,
                "positions up to %d are passed over, and the state machine is at %d",
                position,
                applied);
        while (hasCommandUpTo(position)) {
            queuedBytes -= queue.removeFirst().decision().command().size();
        }
        decided = Math.max(decided, position);
        handedOver = Math.max(handedOver, position);
    }

    // ---- the apply lane ----

    private void run(Runnable task) {
        try {
            stateMachine.runUnlessClosed(task);
        } finally {
            hasTask = false;
        }
    }

    private void apply(Batch batch, long queuedNanos, long beganNanos) {
        boolean done = Attempt.run(
                () -> {
                    applyNew(batch.items());
                    if (stateMachine.lastApplied() < reachedIn(batch)) {
                        stateMachine.skipTo(reachedIn(batch));
                    }
                },
                failure -> failed(batch, FutureFailure.of(failure)));
        if (done && held == null) {
            cost.onBatch(batch.items().size(), beganNanos - queuedNanos, lanes.nanoTime() - beganNanos);
        }
        if (done) {
            onApplied.accept(reachedIn(batch));
        }
    }

    private long reachedIn(Batch batch) {
        Held rest = held;
        return rest == null ? batch.upTo() : rest.items().get(0).decision().position() - 1;
    }

    private void failed(Batch batch, Throwable failure) {
        if (stateMachine.isClosed()) {
            return;
        }
        long position = batch.items().isEmpty()
                ? batch.upTo()
                : batch.items().get(0).decision().position();
        ConsensusError why = failure instanceof ConsensusException known
                        && (known.error() instanceof ConsensusError.Corrupt
                                || known.error() instanceof ConsensusError.ApplyFailed)
                ? known.error()
                : new ConsensusError.ApplyFailed(position, failure.toString());
        onFailure.accept(new ConsensusException(why, failure));
    }

    /** Applies the items, skipping those that a newly installed snapshot already contains. */
    private void applyNew(List<Item> items) {
        long contained = stateMachine.lastApplied();
        Invariant.check(
                contained >= lastPassed,
                "the state machine was given position %d, and has gone back to %d",
                lastPassed,
                contained);
        int first = 0;
        while (first < items.size() && items.get(first).decision().position() <= contained) {
            PendingProposal proposal = items.get(first).proposal();
            if (proposal != null) {
                proposal.endWithoutResult();
            }
            first++;
        }
        if (first < items.size()) {
            applyAndReport(items.subList(first, items.size()));
        }
    }

    private void applyAndReport(List<Item> items) {
        List<Decision> decisions = new ArrayList<>(items.size());
        for (Item item : items) {
            decisions.add(item.decision());
        }
        Holding.Applied applied = stateMachine.applyUntilHeld(decisions);
        List<Bytes> results = applied.results();
        CompletionStage<?> release = applied.release();
        Invariant.check(
                release == null ? results.size() == decisions.size() : results.size() < decisions.size(),
                "the state machine returned %d results for %d decisions",
                results.size(),
                decisions.size());
        if (release != null) {
            held = new Held(items.subList(results.size(), items.size()), release);
        }
        if (results.isEmpty()) {
            return;
        }
        lastPassed = decisions.get(results.size() - 1).position();
        long contained = stateMachine.lastApplied();
        Invariant.check(
                contained >= lastPassed,
                "the state machine has applied position %d, but reports position %d",
                lastPassed,
                contained);
        announceResults(items.subList(0, results.size()));
        for (int from = 0; from < results.size(); from += BURST_RESULTS_MAX) {
            int first = from;
            int end = Math.min(results.size(), from + BURST_RESULTS_MAX);
            Burst.run(() -> report(items.subList(first, end), results.subList(first, end)));
        }
    }

    private void announceResults(List<Item> items) {
        PendingProposal newest = null;
        int count = 0;
        for (Item item : items) {
            if (item.proposal() != null) {
                newest = item.proposal();
                count++;
            }
        }
        if (newest != null) {
            beforeResults.accept(newest, count);
        }
    }

    private static void report(List<Item> items, List<Bytes> results) {
        for (int i = 0; i < items.size(); i++) {
            PendingProposal proposal = items.get(i).proposal();
            if (proposal != null) {
                proposal.decided(items.get(i).decision(), results.get(i));
            }
        }
    }
}
