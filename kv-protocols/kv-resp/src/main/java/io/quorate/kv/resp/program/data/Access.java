package io.quorate.kv.resp.program.data;

/** How a command accesses the data. This decides which kind of batch carries it. */
public enum Access {
    /**
     * A short read. If it is pipelined with writes of the same connection, it goes through the log together with those
     * writes.
     */
    READ,

    /** A read that may take long, and that other reads must not wait for. */
    SEARCH,

    /** A read or write that is sent by itself, as a large unit. No command has it from the start. */
    LARGE,

    WRITE;

    /**
     * Combines the accesses of two commands of a transaction: WRITE takes precedence over SEARCH, and SEARCH over READ.
     */
    public Access and(Access other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
