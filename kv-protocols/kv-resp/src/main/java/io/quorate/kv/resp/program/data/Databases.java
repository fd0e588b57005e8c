package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The numbered databases, during one program call.
 *
 * <p>The table {@code meta} has a record, with the key {@code d} plus the database's index, for each database that was
 * flushed or swapped. The record holds the number of the database's table and the version of that change. The same
 * table holds the removal markers of {@link Stamps}, and the row {@code f} with the {@link #resets} of all databases,
 * in 4 bytes each.
 */
public final class Databases {

    public static final int COUNT = 16;

    /** The first version of the program with collections and events. */
    public static final int TYPED_VERSION = 3;

    private static final String TABLE_PREFIX = "db";
    private static final Bytes RESETS = Bytes.utf8("f");
    private static final long TRIM_STEPS = 1 << 22;

    private final ProgramContext context;
    private final Budget budget;
    private final Random random;
    private final int version;
    private final CommandTable<DataCommand> commands;
    private final ProgramTable meta;
    private final PageStore pageStore;
    private final PageCache pages;
    private final KeyspaceEvents events;
    private final Signals signals;
    private final TouchedKeys touched;
    private final Map<Integer, CachedTable> tables = new TreeMap<>();
    private final @Nullable Database[] opened = new Database[COUNT];
    private final Reporter reporter = new Reporter();
    private @Nullable Permit permit;
    private long trimmedAtStep;

    /** Opens the databases for one version of the program, with the commands of that version. */
    public Databases(
            ProgramContext context, Budget budget, Random random, int version, CommandTable<DataCommand> commands) {
        this.version = version;
        this.commands = commands;
        this.random = random;
        this.context = context;
        this.budget = budget;
        this.trimmedAtStep = context.work().steps();
        this.meta = context.table("meta");
        this.pageStore = new PageStore(context);
        this.pages = new PageCache(pageStore, budget, has(Fix.DEFERRED_COUNTS));
        this.events = new KeyspaceEvents(context, meta);
        this.signals = new Signals(context);
        this.touched = new TouchedKeys(budget);
    }

    /**
     * Deletes a bounded number of the pages of deleted collections. If more remain, it schedules another run with
     * {@link ProgramContext#wakeAt}.
     */
    public static void sweep(ProgramContext context) {
        new PageStore(context).sweep();
    }

    /** Runs one command in a database, and returns its reply or its error. */
    public Reply execute(int index, Request request, boolean resp3) {
        return execute(index, null, request, new Reply(resp3));
    }

    /**
     * As the other, and returns the given empty reply, or another of its kind with the error.
     *
     * @param name the request's first {@link Request#word}, if the caller has it
     */
    public Reply execute(int index, @Nullable String name, Request request, Reply empty) {
        Database database = get(index);
        Reply reply = empty;
        try {
            DataCommand command = name == null ? commands.of(request) : commands.of(name, request);
            if (permit != null) {
                refuseIf(permit.check(command.name(), command.access(), index, request));
            }
            touched.beginCommand(command.access());
            command.handler().run(database, request, reply);
        } catch (RespError e) {
            reply = empty.another().error(e);
        }
        for (Database each : opened) {
            if (each != null) {
                each.closeTrees();
            }
        }
        return reply;
    }

    /** Reports a denial, and throws its error. Does nothing for null. */
    public void refuseIf(@Nullable Denial denial) {
        if (denial != null) {
            reporter.onDenial(denial);
            throw denial.error();
        }
    }

    /** Sets what the following commands may touch; null for everything. */
    public void restrictTo(@Nullable Permit restriction) {
        permit = restriction;
    }

    /** Null unless the running unit is a restricted user's. */
    public @Nullable Permit permit() {
        return permit;
    }

    /** See {@link Permit#guard}. */
    void guard(int index, Bytes key, boolean changes) {
        if (permit != null) {
            permit.guard(index, key, changes);
        }
    }

    /** The keys that the running unit may read. */
    public KeyRanges readable() {
        return permit == null ? KeyRanges.ALL : permit.readable();
    }

    public Reporter reporter() {
        return reporter;
    }

    public CommandTable<DataCommand> commands() {
        return commands;
    }

    /** The version of the RESP program that is executing this call. */
    public int version() {
        return version;
    }

    /** Whether the running version of the program has collections and events. */
    public boolean isTyped() {
        return version >= TYPED_VERSION;
    }

    public boolean has(Fix fix) {
        return version >= fix.firstVersion();
    }

    public Signals signals() {
        return signals;
    }

    public TouchedKeys touched() {
        return touched;
    }

    /** Whether a table of the program has the keys of a database. */
    public static boolean holdsKeys(String table) {
        return table.startsWith(TABLE_PREFIX);
    }

    public KeyspaceEvents events() {
        return events;
    }

    /**
     * Publishes an {@code expired} event for each key that has expired in a table, and wakes the clients that block on
     * it. Only XREADGROUP needs that wake-up, but the type of an expired key is not known here.
     */
    public void announceExpired(String table, List<Bytes> storageKeys) {
        for (int index = 0; index < COUNT; index++) {
            Database database = get(index);
            if (table.equals(TABLE_PREFIX + database.tableNumber())) {
                if (has(Fix.REPORTS)) {
                    context.emit(new Event.Expired(storageKeys.size()).encode());
                }
                for (Bytes storageKey : storageKeys) {
                    database.announce(EventClass.EXPIRED, "expired", Entry.keyIn(storageKey));
                    database.signalReady(Entry.keyIn(storageKey));
                }
                return;
            }
        }
    }

    PageStore pageStore() {
        return pageStore;
    }

    PageCache pages() {
        return pages;
    }

    /** Validates a database index that a client has sent. */
    public static int index(long number) {
        if (number < 0 || number >= COUNT) {
            throw new RespError("ERR DB index is out of range");
        }
        return (int) number;
    }

    public ProgramContext context() {
        return context;
    }

    public Budget budget() {
        return budget;
    }

    public Random random() {
        return random;
    }

    public ProgramTable meta() {
        return meta;
    }

    CachedTable table(int number) {
        return tables.computeIfAbsent(
                number, absent -> new CachedTable(context.table(TABLE_PREFIX + number), touched, has(Fix.CACHED_KEYS)));
    }

    /** Writes back the cached changes, at the end of the program call. */
    public void writeBack() {
        tables.values().forEach(CachedTable::writeBack);
        pages.writeBack();
    }

    /**
     * Writes back and empties the key caches if much work was done since the last time. A script calls this between its
     * commands, since it can access far more keys than its request names.
     */
    public void trimCaches() {
        if (context.work().steps() - trimmedAtStep > TRIM_STEPS) {
            tables.values().forEach(CachedTable::writeBack);
            if (!has(Fix.CACHED_KEYS)) {
                pages.writeBack();
            }
            tables.clear();
            Arrays.fill(opened, null);
            trimmedAtStep = context.work().steps();
        }
    }

    public Database get(int index) {
        Database database = opened[index];
        if (database == null) {
            database = meta.get(metaKey(index))
                    .map(item -> item.value().asByteBuffer())
                    .map(in -> new Database(this, index, in.get(), in.getLong()))
                    .orElseGet(() -> new Database(this, index, index, 0));
            opened[index] = database;
        }
        return database;
    }

    /** How often a database was flushed or swapped, even while it was empty, since {@link Fix#HANDOVER}. */
    public int resets(int index) {
        return resets().getInt(Integer.BYTES * index);
    }

    private ByteBuffer resets() {
        return ByteBuffer.wrap(
                meta.get(RESETS).map(item -> item.value().toByteArray()).orElse(new byte[Integer.BYTES * COUNT]));
    }

    private void countReset(int index) {
        if (has(Fix.HANDOVER)) {
            meta.put(
                    RESETS,
                    Bytes.wrap(resets().putInt(Integer.BYTES * index, resets(index) + 1)
                            .array()));
        }
    }

    public void flush(int index) {
        countReset(index);
        Database database = get(index);
        if (database.size() > 0) {
            database.clear();
            assign(index, database.tableNumber());
        }
    }

    public void swap(int first, int second) {
        Database one = get(first);
        Database other = get(second);
        if (first != second) {
            countReset(first);
            countReset(second);
        }
        if (first != second && one.size() + other.size() > 0) {
            assign(first, other.tableNumber());
            assign(second, one.tableNumber());
        }
    }

    private void assign(int index, int table) {
        meta.put(
                metaKey(index),
                Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES)
                        .put((byte) table)
                        .putLong(context.version())
                        .array()));
        opened[index] = null;
    }

    private static Bytes metaKey(int index) {
        return Bytes.wrap(new byte[] {'d', (byte) index});
    }
}
