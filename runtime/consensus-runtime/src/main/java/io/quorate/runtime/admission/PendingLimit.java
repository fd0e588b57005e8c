package io.quorate.runtime.admission;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineLimits;
import io.quorate.api.internal.OverloadDetector;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.MemoryBudget;
import org.jspecify.annotations.Nullable;

/** Counts callers' commands against the limits of memory until they end. Not thread-safe. */
public final class PendingLimit {

    private final MemoryBudget.Share memory;
    private final long countMax;
    private final long bytesMax;
    private int count;
    private long bytes;

    /** For commands whose callers' memory is already counted. */
    public PendingLimit(EngineLimits limits) {
        this(limits, new MemoryBudget(Long.MAX_VALUE));
    }

    /** The default number of proposals gives way to as many as fit into the limit of bytes. */
    public PendingLimit(EngineLimits limits, MemoryBudget budget) {
        this.memory = budget.open();
        this.bytesMax = limits.pendingBytesMax();
        int given = limits.pendingProposalsMax();
        this.countMax = given == EngineLimits.DEFAULT.pendingProposalsMax()
                ? Math.max(given, bytesMax / MemoryBudget.OVERHEAD_BYTES)
                : given;
    }

    /** Counts a command, or returns why it does not fit. */
    public @Nullable ConsensusError add(int commandBytes) {
        if (count >= countMax) {
            return new ConsensusError.Overloaded("the number of submitted commands", countMax);
        }
        if (count > 0 && bytes + commandBytes > bytesMax) {
            return new ConsensusError.Overloaded("the size of submitted commands", bytesMax);
        }
        if (!memory.tryAdd(commandBytes)) {
            return memory.overloaded();
        }
        count++;
        bytes += commandBytes;
        return null;
    }

    public void remove(int commandBytes) {
        count--;
        bytes -= commandBytes;
        memory.remove(commandBytes);
        Invariant.check(
                count >= 0 && bytes >= 0,
                "a command is completed twice: %d commands with %d bytes are pending",
                count,
                bytes);
    }

    /** The error for a command that the detector has refused. */
    public static ConsensusError overloaded(OverloadDetector detector) {
        return new ConsensusError.Overloaded(
                "the queue of commands, which arrive faster than they are applied,", detector.lengthMax());
    }

    public int count() {
        return count;
    }
}
