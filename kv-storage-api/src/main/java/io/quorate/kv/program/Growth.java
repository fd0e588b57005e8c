package io.quorate.kv.program;

/** What a call does to the size of the state, which decides whether it runs on a full disk. */
public enum Growth {

    /** The call adds data, and is refused. */
    ADDS,

    /** The call runs if it makes the state smaller, or changes nothing. */
    MEASURED,

    /**
     * The call adds at most a little bookkeeping, such as a deadline. It counts as a deletion if it makes any table
     * smaller.
     */
    SLIGHT,

    /**
     * The call counts as a deletion if it changes anything, even if the state grows, as a history of changes does. Such
     * calls may add only a few megabytes until one {@link #RELEASES}.
     */
    REMOVES,

    /** The call lets the program free what calls of {@link #REMOVES} have added, as a compaction does. */
    RELEASES,

    /**
     * The call runs if it makes the state smaller, or adds at most 64 KiB, as a step that prepares a deletion does.
     * Such steps may add only a few megabytes together.
     */
    PREPARES
}
