package io.quorate.kv.etcd.migrate;

import io.quorate.kv.migration.SourceUsers;

/** What a {@link Migration} copies. Its methods block, and throw a {@link SourceException}. */
interface Source extends AutoCloseable {

    /** A revision, with the number of its keys. */
    record State(long revision, long keys) {}

    /** What it is called in the cluster's record of an unfinished copy. */
    String name();

    /** The newest state. */
    State present() throws InterruptedException;

    /** Whether it has a lease now. */
    boolean hasLease(long id) throws InterruptedException;

    /** Whether its clients need credentials. */
    boolean isProtected();

    SourceUsers users() throws InterruptedException;

    /** Adds all leases and the keys of a state, each lease before its keys. */
    void addTo(Copy copy, State state) throws InterruptedException;

    /**
     * Whether a later state differs from a finished copy by more than the keys of leases that have ended. Those leases
     * end in the copy too.
     */
    boolean isWrittenSince(Copy copy, State copied, State later) throws InterruptedException;

    @Override
    void close();
}
