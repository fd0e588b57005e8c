package io.quorate.kv.state;

/**
 * A read has met a key that is expired by its node's clock, but not yet by a decision of the group.
 * The node must not hide the key on its own, since another node could still show it. So it waits
 * for the leader's tick, and reads again.
 */
public final class OverdueException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Stands for a kind of key that the read has not met. */
    static final long NONE = -1;

    private final long inTable;
    private final long plain;

    /**
     * Takes the latest overdue deadlines that the read has met, in tables and in column families.
     */
    OverdueException(long inTable, long plain) {
        super("a key is overdue", null, false, false);
        this.inTable = inTable;
        this.plain = plain;
    }

    /**
     * Whether the keys are gone in a state. A table hides them by the time; a column family shows
     * them until they are deleted.
     */
    public boolean isSettledBy(Deadlines state) {
        return (state.timeMillis() >= inTable || state.next() > inTable)
                && state.nextPlain() > plain;
    }
}
