package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.wire.RespError;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one numbered database, during one program call.
 *
 * <p>WATCH must detect a key that was created and then removed. So deleting a key, or giving it a
 * deadline, writes the current version to a removal marker. Keys share 65,536 markers by hash, so
 * the markers need no garbage collection.
 */
final class Database {

    private final Databases all;
    private final int index;
    private final int tableNumber;
    private final CachedTable table;

    /** The version of the last flush or swap. */
    private final long resetVersion;

    Database(Databases all, int index, int tableNumber, long resetVersion) {
        this.all = all;
        this.index = index;
        this.tableNumber = tableNumber;
        this.table = all.table(tableNumber);
        this.resetVersion = resetVersion;
    }

    Databases all() {
        return all;
    }

    Budget budget() {
        return all.budget();
    }

    int index() {
        return index;
    }

    int tableNumber() {
        return tableNumber;
    }

    long nowMillis() {
        return all.context().timeMillis();
    }

    /** How far {@link #nowMillis} is ahead of Unix time. */
    long timeOffsetMillis() {
        return all.context().timeOffsetMillis();
    }

    long size() {
        budget().spend(Budget.KEY_STEPS);
        return table.stored().size();
    }

    long sizeWithDeadline() {
        return table.stored().sizeWithDeadline();
    }

    @Nullable Entry get(Bytes key) {
        Entry entry = table.get(key);
        budget().spend(Budget.KEY_STEPS + (entry == null ? 0L : entry.storedBytes() / 4));
        return entry;
    }

    boolean has(Bytes key) {
        return get(key) != null;
    }

    @Nullable Bytes value(Bytes key) {
        Entry entry = get(key);
        return entry == null ? null : entry.value();
    }

    Bytes valueOrEmpty(Bytes key) {
        return Objects.requireNonNullElse(value(key), Bytes.EMPTY);
    }

    /** Sets a key and its deadline. A deadline that has already passed deletes the key. */
    void put(Bytes key, Bytes value, long deadline) {
        store(key, value, deadline);
        if (deadline != Keyspace.NEVER) {
            markRemoval(key);
        }
    }

    /** Sets a key, and keeps its deadline. */
    void update(Bytes key, Bytes value) {
        Entry old = get(key);
        store(key, value, old == null ? Keyspace.NEVER : old.deadline());
    }

    private void store(Bytes key, Bytes value, long deadline) {
        checkSizeLimits(key, value.size());
        budget().changed(value.size());
        if (deadline <= nowMillis()) {
            table.delete(key);
        } else {
            table.put(new Entry(key, value, all.context().version(), deadline));
        }
    }

    /** Removes a key, and returns whether it existed. */
    boolean delete(Bytes key) {
        boolean existed = has(key);
        if (existed) {
            budget().changed(0);
            table.delete(key);
            markRemoval(key);
        }
        return existed;
    }

    void clear() {
        table.clear();
    }

    /** Throws if a key or its value exceeds the size limits. */
    void checkSizeLimits(Bytes key, long valueBytes) {
        KvLimits limits = all.context().limits();
        if (key.size() > limits.keyBytesMax()) {
            throw RespError.tooLarge("key", limits.keyBytesMax(), "kv.key_bytes_max");
        }
        if (valueBytes > limits.valueBytesMax()) {
            throw RespError.tooLarge("string", limits.valueBytesMax(), "kv.value_bytes_max");
        }
    }

    /** A mutable copy of a value, padded with zeros to at least {@code size} bytes. */
    byte[] padded(Bytes key, Bytes value, long size) {
        checkSizeLimits(key, size);
        byte[] copy = new byte[(int) Math.max(size, value.size())];
        value.copyTo(copy, 0);
        return copy;
    }

    /** Visits the keys in hash order, starting at a hash, until the visitor returns false. */
    void scan(long firstHash, Predicate<Entry> visitor) {
        budget().beginScan();
        table.stored()
                .scan(
                        Entry.storageKey(firstHash, Bytes.EMPTY),
                        item -> {
                            budget().scanned(item);
                            return visitor.test(Entry.decode(item));
                        });
    }

    /**
     * The stamp that WATCH compares. It changes whenever the key is written or removed, or its
     * database is flushed or swapped.
     */
    Bytes stamp(Bytes key) {
        Entry entry = get(key);
        long state =
                entry != null
                        ? entry.version()
                        : -all.meta()
                                .get(markerKey(key))
                                .map(item -> item.value().asByteBuffer().getLong())
                                .orElse(0L);
        return Bytes.wrap(
                ByteBuffer.allocate(Unit.Watch.STAMP_BYTES)
                        .putLong(resetVersion)
                        .putLong(state)
                        .array());
    }

    private void markRemoval(Bytes key) {
        all.meta()
                .put(
                        markerKey(key),
                        Bytes.wrap(
                                ByteBuffer.allocate(Long.BYTES)
                                        .putLong(all.context().version())
                                        .array()));
    }

    private Bytes markerKey(Bytes key) {
        long hash = Entry.hashOf(key) + index;
        return Bytes.wrap(new byte[] {'r', (byte) (hash >>> Byte.SIZE), (byte) hash});
    }
}
