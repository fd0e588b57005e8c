package io.quorate.kv.state;

import java.util.ArrayList;
import java.util.List;

/**
 * The clock of one run of a program. It also records the keys that the run has found expired or overdue. An overdue key
 * has expired by this node's clock, but no replicated command has expired it yet; see {@link OverdueException}.
 */
final class RunClock {

    private final long groupMillis;
    private final long nodeMillis;
    private final long offsetMillis;
    private final List<WriteSet.QualifiedKey> expired = new ArrayList<>();
    private long overdueInTable = OverdueException.NONE;
    private long overduePlain = OverdueException.NONE;

    /**
     * Begins a run of a program.
     *
     * @param nodeMillis the node's estimate of the group's time; a key that is read although its deadline is not after
     *     this time is overdue. 0 if no key counts as overdue
     * @param offsetMillis how far the group's time is ahead of Unix time
     */
    RunClock(long groupMillis, long nodeMillis, long offsetMillis) {
        this.groupMillis = groupMillis;
        this.nodeMillis = nodeMillis;
        this.offsetMillis = offsetMillis;
    }

    long offsetMillis() {
        return offsetMillis;
    }

    long millis() {
        return Math.max(groupMillis, nodeMillis);
    }

    /** Whether the group's time has reached a deadline. */
    boolean hasPassed(long deadline) {
        return deadline <= groupMillis;
    }

    /** Records that the program has read a table key with this deadline. */
    void readInTable(long deadline) {
        if (deadline <= nodeMillis) {
            overdueInTable = Math.max(overdueInTable, deadline);
        }
    }

    /** Records that the program has read a key of a client column family with this deadline. */
    void readPlain(long deadline) {
        if (deadline <= nodeMillis) {
            overduePlain = Math.max(overduePlain, deadline);
        }
    }

    /** The keys of client column families that a call has found expired, and has deleted. */
    List<WriteSet.QualifiedKey> expired() {
        return expired;
    }

    void requireNoneOverdue() {
        if (overdueInTable != OverdueException.NONE || overduePlain != OverdueException.NONE) {
            throw new OverdueException(overdueInTable, overduePlain);
        }
    }
}
