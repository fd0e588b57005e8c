package io.quorate.kv.program;

import io.quorate.kv.KvLimits;
import java.util.Random;

/** The state as one run of a program sees it, with its own changes. Valid only during that run. */
public interface ProgramContext {

    /** The largest reply. */
    int REPLY_BYTES_MAX = 8 << 20;

    /**
     * The most bytes that one call changes: the keys with their new values, and the old values of
     * column families.
     */
    int CHANGED_BYTES_MAX = 64 << 20;

    /** The version of this call. In a query: a version up to which all changes are visible. */
    long version();

    /**
     * The group's time in milliseconds since 1970, which never goes back. In a query: the node's
     * estimate of it.
     */
    long timeMillis();

    /**
     * Random numbers that are the same on every replica, and so are predictable. Each query gets
     * others.
     */
    Random random();

    /**
     * The limits of the node that accepted the call. They are enforced in column families, but not
     * in tables.
     */
    KvLimits limits();

    /**
     * A table that only this program sees. It exists from its first write on. Each table is a
     * column family of the store, so a program should use few.
     *
     * @param name 1 to 24 lower-case letters, digits or '-'
     * @throws io.quorate.kv.KvException if the name is invalid
     */
    ProgramTable table(String name);

    /**
     * A column family of clients. Watches, transactions and reads of old versions see its changes
     * like any others.
     *
     * @throws io.quorate.kv.KvException if there is none of this name
     */
    Keyspace columnFamily(String name);
}
