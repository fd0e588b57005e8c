package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.StoreSize;
import java.io.IOException;
import java.util.Collection;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;

/**
 * Computes how many keys and bytes a column family has. RocksDB's estimate includes overwrites that are not compacted
 * yet and memory that is only reserved, so it can be many times too high for a small family. Small families are
 * therefore counted, and the result is cached until they change.
 */
final class FamilySizes {

    private static final int COUNTED_MAX = 10_000;

    /**
     * The time limit for counting. It suffices for {@link #COUNTED_MAX} keys, unless many deleted keys are between
     * them.
     */
    private static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

    /** The most deleted keys that one step of the iterator skips, which takes some milliseconds. */
    private static final long DELETED_MAX = 100_000;

    /**
     * An empty buffer, used to measure entries without copying them: RocksDB returns the full length of a key or value
     * even if it copies nothing.
     */
    private static final byte[] NOTHING = {};

    private final Map<Integer, Known> known = new ConcurrentHashMap<>();

    private record Known(long changes, long bufferedVersion, StoreSize estimate, StoreSize size) {}

    /**
     * The size of a family.
     *
     * @param changes a counter that changes with each write to the family's memtable
     * @param estimate the size that RocksDB estimates
     * @param buffered the rows that RocksDB may not have yet
     */
    StoreSize of(
            NativeDatabase db, ColumnFamilyHandle family, long changes, StoreSize estimate, WriteBuffers.State buffered)
            throws IOException {
        Known last = known.get(family.getID());
        long version = buffered.versionOf(family.getID());
        if (last == null
                || last.changes != changes
                || last.bufferedVersion != version
                || !last.estimate.equals(estimate)) {
            Map<Bytes, Row> newer = buffered.newestRows(family.getID());
            StoreSize older = count(db, family, estimate, newer.keySet());
            last = new Known(changes, version, estimate, older.plus(sizeOf(newer.values())));
            known.put(family.getID(), last);
        }
        return last.size;
    }

    void forget(ColumnFamilyHandle family) {
        known.remove(family.getID());
    }

    private static StoreSize sizeOf(Collection<Row> rows) {
        LongSummaryStatistics present = rows.stream()
                .filter(row -> row.value() != null)
                .mapToLong(Row::bytes)
                .summaryStatistics();
        return new StoreSize(present.getCount(), present.getSum());
    }

    private static StoreSize count(NativeDatabase db, ColumnFamilyHandle family, StoreSize estimate, Set<Bytes> skipped)
            throws IOException {
        long deadline = System.nanoTime() + NANOS_MAX;
        try (ReadOptions reading = new ReadOptions().setFillCache(false).setMaxSkippableInternalKeys(DELETED_MAX);
                RocksIterator entries = db.iterator(family, reading)) {
            long count = 0;
            long bytes = 0;
            for (entries.seekToFirst(); entries.isValid(); entries.next()) {
                if (skipped.isEmpty() || !skipped.contains(Bytes.wrap(entries.key()))) {
                    count++;
                    bytes += entries.key(NOTHING) + entries.value(NOTHING);
                }
                if (count > COUNTED_MAX || System.nanoTime() - deadline > 0) {
                    return atLeast(count, estimate);
                }
            }
            if (hitSkipLimit(entries)) {
                return atLeast(count, estimate);
            }
            db.requireNoError(entries);
            return new StoreSize(count, bytes);
        }
    }

    private static StoreSize atLeast(long keys, StoreSize estimate) {
        return new StoreSize(Math.max(keys, estimate.keys()), estimate.bytes());
    }

    private static boolean hitSkipLimit(RocksIterator entries) {
        try {
            entries.status();
            return false;
        } catch (RocksDBException e) {
            Status status = e.getStatus();
            return status != null && status.getCode() == Status.Code.Incomplete;
        }
    }
}
