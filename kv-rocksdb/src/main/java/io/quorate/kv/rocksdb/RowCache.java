package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the current values of recently used keys, including keys that do not exist. A read adds its key. A write
 * updates the keys that are cached, and counts as a use of them. One thread writes at a time, and any thread may read.
 *
 * <p>Invariant: a read uses or adds a row only if no write of that key has begun above the reader's position. So the
 * reader gets what the database would return, even if it reads from a RocksDB snapshot.
 */
final class RowCache {

    /** Reads a key from a state that includes all writes up to the reader's position. */
    interface Loader {
        byte @Nullable [] load() throws IOException;
    }

    private static final int SHARD_BITS = 4;
    static final int WRITE_MARKS = 1 << 14;
    static final int FEW_WRITE_MARKS = 1 << 11;

    private final Shard[] shards = new Shard[1 << SHARD_BITS];

    /**
     * For each bucket of key hashes, the log position of the last write that has begun. Readers at earlier positions
     * bypass the cache. Keys in the same bucket share this position, which only makes a few more reads bypass the
     * cache.
     */
    private final AtomicLongArray writeMarks;

    private volatile long bytesMax;
    private volatile boolean wasRead;
    private volatile boolean hasOverflowed;

    RowCache(long bytesMax) {
        this(bytesMax, WRITE_MARKS);
    }

    /** @param marks a power of two */
    RowCache(long bytesMax, int marks) {
        this.bytesMax = bytesMax;
        this.writeMarks = new AtomicLongArray(marks);
        Arrays.setAll(shards, i -> new Shard(bytesMax / shards.length));
    }

    long bytesMax() {
        return bytesMax;
    }

    /** Drops all rows, and sets another limit. */
    void reset(long newBytesMax) {
        bytesMax = newBytesMax;
        for (Shard shard : shards) {
            shard.reset(newBytesMax / shards.length);
        }
        hasOverflowed = false;
    }

    /** Whether a key was read since the last call. */
    boolean takeWasRead() {
        boolean before = wasRead;
        wasRead = false;
        return before;
    }

    /** Whether rows were evicted since the last {@link #reset}. */
    boolean hasOverflowed() {
        return hasOverflowed;
    }

    /**
     * The value of a key, from the cache or else from the loader.
     *
     * @param position the reader's position; {@link #endWrite} must have returned for all writes up to it
     */
    Optional<Bytes> get(int family, Bytes key, long position, Loader loader) throws IOException {
        if (!wasRead) {
            wasRead = true;
        }
        int hash = hash(family, key);
        Shard shard = shardOf(hash);
        Row cached = shard.get(hash, position);
        if (cached != null && cached.family() == family && cached.key().equals(key)) {
            return Optional.ofNullable(cached.value());
        }
        Optional<Bytes> loaded = Optional.ofNullable(loader.load()).map(Bytes::wrap);
        shard.add(hash, new Row(family, key, loaded.orElse(null)), position);
        return loaded;
    }

    /**
     * Marks the keys as being written, so that readers at earlier positions bypass the cache. Call this before the rows
     * can be read from the database. The write may still fail.
     */
    void beginWrite(List<Row> rows, long position) {
        for (Row row : rows) {
            writeMarks.set(markOf(hash(row.family(), row.key())), position);
        }
    }

    /**
     * Updates the rows that are cached. Call this once the rows are written, and before a reader learns of their
     * position.
     */
    void endWrite(List<Row> rows) {
        for (Row row : rows) {
            int hash = hash(row.family(), row.key());
            shardOf(hash).update(hash, row);
        }
    }

    /** The heap that the rows and their indexes take. */
    long heapBytes() {
        return Arrays.stream(shards).mapToLong(Shard::heapBytes).sum();
    }

    private static int hash(int family, Bytes key) {
        CRC32C checksum = new CRC32C();
        key.update(checksum);
        return ((int) checksum.getValue() + family) * 0x9E3779B1;
    }

    private Shard shardOf(int hash) {
        return shards[hash >>> (Integer.SIZE - SHARD_BITS)];
    }

    private int markOf(int hash) {
        return hash & (writeMarks.length() - 1);
    }

    /**
     * A part of the cache with its own lock, and two generations of rows that approximate LRU eviction. Rows that are
     * added or used go into {@code newer}. When that table is full, the rows in {@code older} are evicted, and the two
     * tables swap roles. A hash is in at most one of the two.
     */
    private final class Shard {
        private RowTable newer;
        private RowTable older;

        Shard(long bytesMax) {
            newer = new RowTable(bytesMax / 2);
            older = new RowTable(bytesMax / 2);
        }

        synchronized void reset(long bytesMax) {
            newer = new RowTable(bytesMax / 2);
            older = new RowTable(bytesMax / 2);
        }

        synchronized @Nullable Row get(int hash, long position) {
            if (isWrittenAbove(hash, position)) {
                return null;
            }
            Row row = newer.get(hash);
            if (row == null) {
                row = older.get(hash);
                if (row != null) {
                    put(hash, row);
                }
            }
            return row;
        }

        synchronized void add(int hash, Row row, long position) {
            if (!isWrittenAbove(hash, position)) {
                put(hash, row);
            }
        }

        synchronized void update(int hash, Row row) {
            if (newer.contains(hash) || older.contains(hash)) {
                put(hash, row);
            }
        }

        private boolean isWrittenAbove(int hash, long position) {
            return writeMarks.get(markOf(hash)) > position;
        }

        private void put(int hash, Row row) {
            older.remove(hash);
            if (!RowTable.accepts(row)) {
                newer.remove(hash);
            } else if (!newer.put(hash, row)) {
                hasOverflowed = true;
                RowTable emptied = older;
                emptied.clear();
                older = newer;
                newer = emptied;
                newer.put(hash, row);
            }
        }

        synchronized long heapBytes() {
            return newer.heapBytes() + older.heapBytes();
        }
    }
}
