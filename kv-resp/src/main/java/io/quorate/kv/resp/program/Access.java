package io.quorate.kv.resp.program;

/** How a command uses the data, which decides the batch that carries it. */
public enum Access {
    /** A short read. Next to writes of its connection, it goes through the log with them. */
    READ,

    /** A read that may take long, and that other reads must not wait for. */
    SEARCH,
    WRITE;

    /** The access of a transaction that has both. */
    public Access and(Access other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
