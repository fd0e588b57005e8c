package io.quorate.server.kv;

import io.quorate.kv.protocol.batch.BatchPacer;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Decides at the leader which batches of the front ends, of any node, share a log entry. While a round of entries is on
 * its way, further batches are held, and then form the next round, with one entry for each program. A batch that finds
 * no round in flight or held waits for nothing. Thread-safe.
 *
 * <p>Held batches show that clients are busy, and those of the last round are about to send again. So, as in a front
 * end's {@link BatchPacer}, the next round lingers for them, for at most half the time that the last one took.
 *
 * @param <T> a batch
 */
final class BatchMerger<T> {
    /**
     * The longest hold after the start of a round, so that a slow round trip between the nodes is not waited for twice.
     */
    static final long HOLD_MILLIS_MAX = 10;

    static final long LINGER_MILLIS_MAX = 2;

    /** A round with this many bytes is worth its cost, and need not wait for the one in flight. */
    static final int FULL_BYTES = 16 << 10;

    private final Scheduler scheduler;
    private final Function<List<T>, CompletionStage<?>> proposer;
    private final RecurringTask timer;

    /** The held batches, by what they must have in common to be merged. */
    private Map<Object, List<T>> held = new LinkedHashMap<>();

    private int heldCount;
    private long heldBytes;

    /** When the held batches are proposed at the latest. */
    private long dueNanos;

    /** While a round lingers, the number of held batches at which it begins; otherwise 0. */
    private int expected;

    private int entriesInFlight;
    private int lastRoundCount;
    private long lastRoundNanos;

    /** @param proposer proposes batches as one entry; its stage completes when that has an outcome */
    BatchMerger(Scheduler scheduler, Function<List<T>, CompletionStage<?>> proposer) {
        this.scheduler = scheduler;
        this.proposer = proposer;
        this.timer = new RecurringTask(scheduler, HOLD_MILLIS_MAX, this::endHoldIfDue);
    }

    void add(Object kind, T batch, int bytes) {
        boolean isFirst;
        boolean isIdle;
        Collection<List<T>> full = List.of();
        synchronized (this) {
            isFirst = held.isEmpty();
            if (isFirst) {
                dueNanos = lastRoundNanos + TimeUnit.MILLISECONDS.toNanos(HOLD_MILLIS_MAX);
            }
            heldCount++;
            held.computeIfAbsent(kind, same -> new ArrayList<>()).add(batch);
            isIdle = (entriesInFlight == 0 && heldCount >= expected) || (isFirst && holdMillisLeft() <= 0);

            heldBytes += bytes;
            if (heldBytes >= FULL_BYTES) {
                full = takeHeld();
            }
        }
        if (!full.isEmpty()) {
            propose(full);
        } else if (isIdle) {
            proposeSoon();
        } else if (isFirst) {
            timer.runWithin(Math.max(0, Math.min(HOLD_MILLIS_MAX, holdMillisLeft())));
        }
    }

    /** Waits only for the batches that this thread is handing over together. */
    private void proposeSoon() {
        if (!Burst.atEnd(this::proposeHeld)) {
            proposeHeld();
        }
    }

    private void proposeHeld() {
        propose(takeHeld());
    }

    private synchronized Collection<List<T>> takeHeld() {
        if (held.isEmpty()) {
            return List.of();
        }
        Collection<List<T>> entries = held.values();
        held = new LinkedHashMap<>();
        lastRoundCount = heldCount;
        lastRoundNanos = scheduler.nanoTime();
        heldCount = 0;
        heldBytes = 0;
        expected = 0;
        entriesInFlight += entries.size();
        return entries;
    }

    /** The burst lets this thread run the engine's loop, for all entries at once. */
    private void propose(Collection<List<T>> entries) {
        Burst.run(() -> entries.forEach(this::proposeEntry));
    }

    private void proposeEntry(List<T> batches) {
        proposer.apply(batches).whenComplete((done, failure) -> onOutcome());
    }

    private void onOutcome() {
        long lingerMillis;
        synchronized (this) {
            entriesInFlight--;
            if (entriesInFlight > 0 || held.isEmpty()) {
                return;
            }
            long now = scheduler.nanoTime();
            lingerMillis = Math.min(LINGER_MILLIS_MAX, TimeUnit.NANOSECONDS.toMillis(now - lastRoundNanos) / 2);
            dueNanos = now + TimeUnit.MILLISECONDS.toNanos(lingerMillis);
            expected = heldCount + lastRoundCount;
        }
        if (lingerMillis == 0) {
            proposeSoon();
        } else {
            timer.runWithin(lingerMillis);
        }
    }

    private CompletionStage<Long> endHoldIfDue() {
        long leftMillis = holdMillisLeft();
        if (leftMillis <= 0) {
            proposeHeld();
        }
        return RecurringTask.againAfter(leftMillis <= 0 ? RecurringTask.IDLE : leftMillis);
    }

    private synchronized long holdMillisLeft() {
        return held.isEmpty() ? RecurringTask.IDLE : TimeUnit.NANOSECONDS.toMillis(dueNanos - scheduler.nanoTime());
    }
}
