package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.resp.wire.RespError;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The numbered databases, during one program call.
 *
 * <p>The table {@code meta} has a record, with the key {@code d} plus the database's index, for
 * each database that was flushed or swapped. The record holds the number of the database's table
 * and the version of that change. The same table holds the removal markers of {@link Database}.
 */
public final class Databases {

    public static final int COUNT = 16;

    private final ProgramContext context;
    private final Budget budget;
    private final Random random;
    private final ProgramTable meta;
    private final Map<Integer, CachedTable> tables = new TreeMap<>();
    private final @Nullable Database[] opened = new Database[COUNT];

    Databases(ProgramContext context, Budget budget, Random random) {
        this.random = random;
        this.context = context;
        this.budget = budget;
        this.meta = context.table("meta");
    }

    /** Validates a database index that a client has sent. */
    public static int index(long number) {
        if (number < 0 || number >= COUNT) {
            throw new RespError("ERR DB index is out of range");
        }
        return (int) number;
    }

    ProgramContext context() {
        return context;
    }

    Budget budget() {
        return budget;
    }

    Random random() {
        return random;
    }

    ProgramTable meta() {
        return meta;
    }

    CachedTable table(int number) {
        return tables.computeIfAbsent(
                number, absent -> new CachedTable(context.table("db" + number)));
    }

    /** Writes back the cached changes, at the end of the program call. */
    void writeBack() {
        tables.values().forEach(CachedTable::writeBack);
    }

    Database get(int index) {
        Database database = opened[index];
        if (database == null) {
            database =
                    meta.get(metaKey(index))
                            .map(item -> item.value().asByteBuffer())
                            .map(in -> new Database(this, index, in.get(), in.getLong()))
                            .orElseGet(() -> new Database(this, index, index, 0));
            opened[index] = database;
        }
        return database;
    }

    void flush(int index) {
        Database database = get(index);
        if (database.size() > 0) {
            database.clear();
            assign(index, database.tableNumber());
        }
    }

    void swap(int first, int second) {
        Database one = get(first);
        Database other = get(second);
        if (first != second && one.size() + other.size() > 0) {
            assign(first, other.tableNumber());
            assign(second, one.tableNumber());
        }
    }

    private void assign(int index, int table) {
        meta.put(
                metaKey(index),
                Bytes.wrap(
                        ByteBuffer.allocate(1 + Long.BYTES)
                                .put((byte) table)
                                .putLong(context.version())
                                .array()));
        opened[index] = null;
    }

    private static Bytes metaKey(int index) {
        return Bytes.wrap(new byte[] {'d', (byte) index});
    }
}
