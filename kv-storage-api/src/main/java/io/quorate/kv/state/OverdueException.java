package io.quorate.kv.state;

/**
 * A read has encountered a key that has expired by this node's clock, but that the group has not
 * expired yet. The node must not hide the key on its own, since another node could still return it.
 * So it waits for the leader's time tick, and reads again.
 */
public final class OverdueException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Means that the read encountered no overdue key of that kind. */
    static final long NONE = -1;

    private final long inTable;
    private final long plain;

    /**
     * Takes the latest overdue deadlines that the read encountered, in tables and in client column
     * families.
     */
    OverdueException(long inTable, long plain) {
        super("a key is overdue", null, false, false);
        this.inTable = inTable;
        this.plain = plain;
    }

    /**
     * Whether the overdue keys are gone in a state. A table hides a key once the group's time
     * reaches its deadline; a client column family keeps it until it is deleted.
     */
    public boolean isSettledBy(Deadlines state) {
        return (state.timeMillis() >= inTable || state.next() > inTable)
                && state.nextPlain() > plain;
    }
}
