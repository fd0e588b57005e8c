package io.quorate.kv.resp.program;

import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.Work;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.UnitLimits;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The budget since {@link RespVersion#V2}: the limits apply separately to each {@link Unit} (a command or a
 * transaction). The costs are counted in the program context's {@link Work}, which also charges for work that commands
 * do not see, such as the expired keys that a scan skips.
 */
public final class UnitBudget implements Budget {

    /**
     * The cost of one change, such as writing a key or a page of a collection. It is charged in advance, since
     * {@link CachedTable} writes to the store only when the program call ends.
     */
    private static final int CHANGE_STEPS = 8 * KEY_STEPS;

    /** That cost where the cache is bounded, so that the context soon charges for the write too. */
    private static final int BOUNDED_CHANGE_STEPS = 2 * KEY_STEPS;

    /**
     * A call of the program starts no further {@link Unit} (a command or a transaction) once it has written values of
     * this total size.
     */
    private static final long BATCH_VALUE_BYTES = 1 << 20;

    /**
     * Decides what happens to a {@link Unit} that exceeds a limit. If the earlier units of the same program call have
     * changed at most this many bytes, including an overhead for each key, the unit is refused. Otherwise it may be
     * retried in a call of its own, since the earlier units may have used up the call's limit on changes.
     */
    private static final long FEW_CHANGED_BYTES = 64 << 10;

    private static final int KEY_BYTES = 256;

    private final Work work;
    private final UnitLimits ordinary;
    private final HeapTurn turn;
    private final long firstStep;

    /**
     * The encoded size of the results of this call's earlier {@link Unit}s; {@code unitBytes} is that of the current
     * unit's results.
     */
    private long earlierBytes;

    private long unitBytes;
    private long valueBytes;
    private long changes;
    private boolean followsManyChanges;
    private boolean hasExceededReply;
    private UnitLimits limits;
    private @Nullable LongConsumer roomOfScript;

    public UnitBudget(Work work) {
        this(work, UnitLimits.FIXED, HeapTurn.ofCommand(null));
    }

    UnitBudget(Work work, UnitLimits ordinary, HeapTurn turn) {
        this.turn = turn;
        this.work = work;
        this.ordinary = ordinary;
        this.limits = ordinary;
        this.firstStep = work.steps();
    }

    void beginUnit(boolean isLarge) {
        roomOfScript = null;
        limits = isLarge ? ordinary.ofLargeUnit() : ordinary;
        work.allow(limits.stepsMax());
        followsManyChanges = valueBytes + KEY_BYTES * changes > FEW_CHANGED_BYTES;
        earlierBytes += unitBytes;
        unitBytes = UnitResult.HEADER_BYTES;
    }

    /**
     * Whether the earlier {@link Unit}s of this program call have used a significant part of the call's limit on
     * changes.
     */
    boolean followsManyChanges() {
        return followsManyChanges;
    }

    /** Whether the results so far fit into the reply of one call. */
    boolean fitsIntoReply() {
        return earlierBytes + unitBytes <= ordinary.replyBytesMax();
    }

    boolean hasExceededReply() {
        return hasExceededReply;
    }

    @Override
    public UnitLimits limits() {
        return limits;
    }

    @Override
    public boolean allowsAnotherUnit() {
        return work.steps() - firstStep < BATCH_STEPS
                && earlierBytes + unitBytes < BATCH_REPLY_BYTES
                && valueBytes < BATCH_VALUE_BYTES;
    }

    @Override
    public void spend(long steps) {
        work.charge(steps);
    }

    @Override
    public void changed(long bytes) {
        spend((limits.call() == null ? CHANGE_STEPS : BOUNDED_CHANGE_STEPS) + bytes);
        valueBytes += bytes;
        changes++;
        turn.await(valueBytes + KEY_BYTES * changes);
    }

    @Override
    public void beginScan() {
        // Nothing to do: the ProgramContext charges for scans itself.
    }

    @Override
    public void scanned(Keyspace.Item item) {
        // Nothing to do: the ProgramContext charges for scans itself.
    }

    @Override
    public void replied(long bytes) {
        checkReplySize(bytes);
        unitBytes += Integer.BYTES + bytes;
    }

    @Override
    public void checkReplySize(long bytes) {
        if (unitBytes + Integer.BYTES + bytes > limits.replyBytesMax()) {
            hasExceededReply = true;
            throw limits.replyTooLarge();
        }
        requireRoomInScript(bytes);
        turn.await(unitBytes + bytes);
    }

    @Override
    public void checkMemory(long elements, long stringBytes) {
        Budget.super.checkMemory(elements, stringBytes);
        requireRoomInScript(elements * ELEMENT_BYTES + stringBytes);
        turn.await(elements * ELEMENT_BYTES + stringBytes);
    }

    @Override
    public void awaitHeap(long bytes) {
        turn.await(bytes);
    }

    @Override
    public void shareMemory(@Nullable LongConsumer requireRoom) {
        roomOfScript = limits.call() == null ? null : requireRoom;
    }

    private void requireRoomInScript(long bytes) {
        if (roomOfScript != null) {
            roomOfScript.accept(bytes);
        }
    }
}
