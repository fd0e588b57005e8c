package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvError;
import io.quorate.kv.KvLimits;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The write set of a transaction: keys with their new values, and additional ranges that count as written. */
final class WriteSet implements Mutation.Handler<WriteSet> {

    /**
     * A key in its column family. It is comparable, which keeps hash maps fast even if clients choose keys with
     * colliding hashes.
     */
    record QualifiedKey(String columnFamily, Bytes key) implements Comparable<QualifiedKey> {

        static QualifiedKey beginOf(KeyRange range) {
            return new QualifiedKey(range.columnFamily(), range.begin());
        }

        boolean isIn(KeyRange range) {
            return columnFamily.equals(range.columnFamily())
                    && key.compareTo(range.begin()) >= 0
                    && RangeSet.isBelow(key, range.end());
        }

        @Override
        public int compareTo(QualifiedKey other) {
            int byFamily = columnFamily.compareTo(other.columnFamily);
            return byFamily != 0 ? byFamily : key.compareTo(other.key);
        }
    }

    private final long version;
    private final Changes changes;
    private final Map<QualifiedKey, Optional<Bytes>> values = new LinkedHashMap<>();
    private final List<KeyRange> ranges;

    /**
     * The keys that this transaction has set, and that no later range delete has removed; null until its first range
     * delete.
     */
    private @Nullable TreeSet<QualifiedKey> uncleared;

    private @Nullable ScanCache stored;

    /** The index of the next mutation, for versionstamps. */
    private int order;

    private int clearedKeys;
    private long clearedBytes;

    private WriteSet(long version, Changes changes, List<KeyRange> writeConflicts) {
        this.version = version;
        this.changes = changes;
        this.ranges = new ArrayList<>(writeConflicts);
    }

    /**
     * Computes the write set from the mutations of a transaction.
     *
     * @param version the commit version of the transaction
     * @param changes the changes of earlier commands of the batch
     */
    static WriteSet of(Transaction transaction, long version, Changes changes) {
        WriteSet writes = new WriteSet(version, changes, transaction.writeConflicts());
        for (Mutation mutation : transaction.mutations()) {
            mutation.dispatch(writes);
            writes.order++;
        }
        return writes;
    }

    /** The new values, in the order in which they were first written; empty for a removed key. */
    Map<QualifiedKey, Optional<Bytes>> values() {
        return values;
    }

    List<KeyRange> ranges() {
        return ranges;
    }

    boolean isEmpty() {
        return values.isEmpty() && ranges.isEmpty();
    }

    @Override
    public WriteSet onPut(Mutation.Put put) {
        return set(put);
    }

    @Override
    public WriteSet onDelete(Mutation.Delete delete) {
        return set(delete);
    }

    @Override
    public WriteSet onPutStampedKey(Mutation.PutStampedKey put) {
        return set(put);
    }

    @Override
    public WriteSet onPutStampedValue(Mutation.PutStampedValue put) {
        return set(put);
    }

    private WriteSet set(Mutation mutation) {
        QualifiedKey qualified = new QualifiedKey(mutation.columnFamily(), mutation.keyAt(version, order));
        values.put(qualified, mutation.valueAt(version, order));
        if (uncleared != null) {
            uncleared.add(qualified);
        }
        return this;
    }

    @Override
    public WriteSet onDeleteRange(Mutation.DeleteRange delete) {
        KeyRange range = delete.range();
        ranges.add(range);
        clearOwnWrites(range);
        if (stored == null) {
            stored = new ScanCache(changes::forEach);
        }
        stored.forEach(range, false, row -> {
            clearedKeys++;
            clearedBytes += (long) row.key().size() + row.valueBytes();
            values.put(new QualifiedKey(range.columnFamily(), row.key()), Optional.empty());
            return problem().isEmpty();
        });
        return this;
    }

    private void clearOwnWrites(KeyRange range) {
        if (uncleared == null) {
            uncleared = new TreeSet<>(values.keySet());
        }
        Iterator<QualifiedKey> keys =
                uncleared.tailSet(QualifiedKey.beginOf(range)).iterator();
        while (keys.hasNext()) {
            QualifiedKey key = keys.next();
            if (!key.isIn(range)) {
                return;
            }
            values.put(key, Optional.empty());
            keys.remove();
        }
    }

    /** The error if the cleared ranges have more keys than a transaction may clear. */
    Optional<KvError> problem() {
        if (clearedKeys > KvLimits.CLEARED_KEYS_MAX) {
            return Optional.of(new KvError.TooMany("keys in cleared ranges", clearedKeys, KvLimits.CLEARED_KEYS_MAX));
        }
        return clearedBytes > KvLimits.CLEARED_BYTES_MAX
                ? Optional.of(
                        new KvError.TooLarge("what stands in cleared ranges", clearedBytes, KvLimits.CLEARED_BYTES_MAX))
                : Optional.empty();
    }
}
