package io.quorate.kv.state;

import java.util.ArrayList;
import java.util.List;

/** The time during one run of a program, and the expired or overdue keys that the run has met. */
final class RunClock {

    private final long groupMillis;
    private final long nodeMillis;
    private final List<WriteSet.Place> expired = new ArrayList<>();
    private long overdueInTable = OverdueException.NONE;
    private long overduePlain = OverdueException.NONE;

    /**
     * Begins a run.
     *
     * @param nodeMillis the node's estimate of the group's time; 0 if no key counts as overdue
     */
    RunClock(long groupMillis, long nodeMillis) {
        this.groupMillis = groupMillis;
        this.nodeMillis = nodeMillis;
    }

    long millis() {
        return Math.max(groupMillis, nodeMillis);
    }

    /** Whether the group has decided that a deadline is over. */
    boolean hasPassed(long deadline) {
        return deadline <= groupMillis;
    }

    /** Notes that a key of a table is shown. */
    void shownInTable(long deadline) {
        if (deadline <= nodeMillis) {
            overdueInTable = Math.max(overdueInTable, deadline);
        }
    }

    /** Notes that a key of a column family is shown. */
    void shownPlain(long deadline) {
        if (deadline <= nodeMillis) {
            overduePlain = Math.max(overduePlain, deadline);
        }
    }

    /** The keys of column families that a call has found expired. */
    List<WriteSet.Place> expired() {
        return expired;
    }

    void requireNoneOverdue() {
        if (overdueInTable != OverdueException.NONE || overduePlain != OverdueException.NONE) {
            throw new OverdueException(overdueInTable, overduePlain);
        }
    }
}
