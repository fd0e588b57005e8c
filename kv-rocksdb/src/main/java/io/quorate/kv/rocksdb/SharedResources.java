package io.quorate.kv.rocksdb;

import com.google.common.math.LongMath;
import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;

/**
 * The memory and the file descriptors of all stores of a node: one block cache, and limits for row caches, row buffers,
 * memtables and open files, of which each store has a {@link StoreShare}. Thread-safe.
 *
 * <p>RocksDB's own limit for the memtables of several databases would flush the one that writes next, however little it
 * holds, and so let a busy store stall a quiet one.
 */
final class SharedResources {

    private final long blockCacheBytes;
    private final long rowCacheBytes;
    private final long memtableBytesMax;
    private final long filesMax;
    private final Set<StoreShare> stores = ConcurrentHashMap.newKeySet();

    private final AtomicInteger openRowBuffers = new AtomicInteger();

    /** Null while no database is open. */
    private @Nullable Cache blockCache;

    private int databases;

    SharedResources(long blockCacheBytes, long rowCacheBytes, long memtableBytesMax, long filesMax) {
        this.blockCacheBytes = blockCacheBytes;
        this.rowCacheBytes = rowCacheBytes;
        this.memtableBytesMax = memtableBytesMax;
        this.filesMax = filesMax;
    }

    synchronized Cache acquireBlockCache() {
        if (blockCache == null) {
            blockCache = new LRUCache(blockCacheBytes);
        }
        databases++;
        return blockCache;
    }

    synchronized void releaseBlockCache() {
        if (--databases == 0) {
            Objects.requireNonNull(blockCache).close();
            blockCache = null;
        }
    }

    void add(StoreShare store) {
        stores.add(store);
    }

    void remove(StoreShare store) {
        stores.remove(store);
    }

    boolean hasSeveralStores() {
        return stores.size() > 1;
    }

    /** The size of the row cache of each store that needs one. */
    long rowCacheBytesOfOne() {
        return rowCacheBytes
                / parts(stores.stream().filter(StoreShare::needsRowCache).count());
    }

    /** The size at which a {@link RowBuffer} is full. Those that take writes share one limit. */
    int rowBufferBytesOfOne() {
        return RocksTuning.rowBufferBytes(memtableBytesMax) / Math.max(1, openRowBuffers.get());
    }

    void onRowBufferOpened() {
        openRowBuffers.incrementAndGet();
    }

    void onRowBufferClosed() {
        openRowBuffers.decrementAndGet();
    }

    /** The open files of each store. One part is left for installing a snapshot. */
    long filesOfOne() {
        return Math.max(RocksTuning.FILES_MIN, filesMax / parts(stores.size() + 1L));
    }

    /** Rounds up to a power of two, so that shares seldom change. */
    private static long parts(long users) {
        return LongMath.ceilingPowerOfTwo(Math.max(1, users));
    }

    /** Flushes the store with the largest memtables, if those of all exceed the limit. */
    void limitMemtables() {
        if (stores.stream().mapToLong(StoreShare::memtableBytes).sum() > memtableBytesMax) {
            stores.stream()
                    .max(Comparator.comparingLong(StoreShare::memtableBytes))
                    .ifPresent(StoreShare::flushSoon);
        }
    }
}
