package io.quorate.kv.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import java.util.List;
import java.util.Random;

/** The state as one run of a program sees it, including the run's own changes. Valid only during that run. */
public interface ProgramContext {

    /** The maximum size of a program's reply. */
    int REPLY_BYTES_MAX = 8 << 20;

    /**
     * The most bytes that one call may change. This counts the keys and their new values, and in column families also
     * the old values. A leader with a small heap allows less.
     */
    int CHANGED_BYTES_MAX = 64 << 20;

    /**
     * The version of this call, which is above that of every earlier one. In a read-only query: a version up to which
     * the query sees all changes.
     */
    long version();

    /**
     * The version at which the cluster began after it was last restored from a backup; 0 if it never was. A restore
     * takes a program's tables back to the backup, while this version is above all that any earlier cluster has
     * reached. So a program that gives out numbers from a counter of its own repeats none if it keeps that counter at
     * or above this version.
     */
    long restoredVersion();

    /**
     * The group's time in milliseconds since 1970, which never goes back. In a query: the node's estimate of it.
     * Deadlines are measured on this clock. After the nodes' clocks have been corrected, it differs from Unix time by
     * {@link #timeOffsetMillis}.
     */
    long timeMillis();

    /**
     * How far the group's time is ahead of Unix time; 0 unless the nodes' clocks were ever stepped. Add it to a Unix
     * time to get a deadline, and subtract it from a deadline to get a Unix time.
     */
    long timeOffsetMillis();

    /** Random numbers that are the same on every replica, and so are predictable. Each query gets different ones. */
    Random random();

    /**
     * The size limits of the node that accepted the call. They are enforced in the clients' column families, but not in
     * the program's own tables.
     */
    KvLimits limits();

    /**
     * A table that only this program sees. Its first write creates it. Each table is a column family of the store, so a
     * program should use few.
     *
     * @param name 1 to 24 lower-case letters, digits or '-'
     * @throws io.quorate.kv.KvException if the name is invalid
     */
    ProgramTable table(String name);

    /**
     * As {@link #table}, but returns a cheaper table whose keys cannot expire and are not counted. The two kinds of
     * table are separate, even if they have the same name.
     */
    PlainTable plainTable(String name);

    /**
     * Schedules a run of {@link KvProgram#wake} for when the group's time reaches {@code timeMillis}. A program has one
     * wake time, which is stored with its data: the earliest that it has asked for since it was last woken.
     *
     * @throws io.quorate.kv.KvException in a query
     */
    void wakeAt(long timeMillis);

    /**
     * Sends an event to the program's {@link ProgramListener}s at every node, if the changes of this run take effect.
     * An event is not stored, but counts towards {@link #CHANGED_BYTES_MAX}.
     *
     * @throws io.quorate.kv.KvException in a query
     */
    void emit(Bytes event);

    /**
     * Hands bytes to the {@link AttachmentListener}s of the node that runs this, unless the run fails. So a reply that
     * is too large to be stored or sent reaches its caller from the caller's own replica. The program must bound the
     * size. Internal.
     *
     * @hidden
     */
    void attach(List<Bytes> pieces);

    /**
     * Replaces the limit on the changes of this run. From now on they count with the heap that they take, and a write
     * beyond the limit throws {@link CallLimits#tooLarge}. Internal.
     *
     * @hidden
     */
    void limitChanges(CallLimits limits);

    /**
     * One of the column families that clients use. Watches, transactions and reads of old versions see the program's
     * changes like any others.
     *
     * @throws io.quorate.kv.KvException if there is none of this name
     */
    Keyspace columnFamily(String name);

    /**
     * Whether this run is a read-only query. Unlike a call, a query is not applied as a command, and so delays no
     * command.
     */
    boolean isQuery();

    /** The counter of this run's work, which also enforces the work limit. */
    Work work();

    /**
     * Discards all changes that this run has made so far. A program that catches a {@link io.quorate.kv.KvException}
     * can then still reply. The work done so far still counts towards the run's limit. Do not call this from the
     * visitor of a scan.
     */
    void discardChanges();
}
