package io.quorate.kv.state;

/**
 * A read has encountered an overdue key: a key that has expired by this node's clock, but that no replicated command
 * has expired yet. The node must not hide the key on its own, since another node could still return it. So it waits for
 * the leader's time tick (the command that expires keys), and reads again.
 */
public final class OverdueException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * The value of {@link #inTable} or {@link #plain} if the read encountered no overdue key in program tables or in
     * client column families, respectively.
     */
    static final long NONE = -1;

    private final long inTable;
    private final long plain;

    /**
     * Creates the exception from the latest deadline among the overdue keys that the read encountered: one deadline for
     * tables, and one for client column families.
     */
    OverdueException(long inTable, long plain) {
        super("a key is overdue", null, false, false);
        this.inTable = inTable;
        this.plain = plain;
    }

    /**
     * Whether the overdue keys that the read encountered are gone in {@code state}, so that the read can be repeated. A
     * program's table hides a key once the group's time reaches its deadline; a client column family keeps the key
     * until it is deleted.
     */
    public boolean isSettledBy(Deadlines state) {
        return (state.timeMillis() >= inTable || state.next() > inTable) && state.nextPlain() > plain;
    }
}
