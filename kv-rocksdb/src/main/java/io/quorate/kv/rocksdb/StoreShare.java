package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.RocksDBException;

/**
 * Keeps one store within its part of the {@link SharedResources}, and gives its memory back when it is no longer used.
 * A store that is alone is left as it is.
 */
final class StoreShare {
    /** After this many checks without a write or a read, that memory counts as unused. */
    static final int IDLE_CHECKS = 10;

    /** Smaller memtables are not worth a file. */
    private static final long FLUSHED_BYTES_MIN = 256 << 10;

    private final RocksTuning tuning;
    private final SharedResources shared;
    private final Runnable startRound;
    private final AtomicBoolean isFlushDue = new AtomicBoolean();
    private volatile long memtableBytes;
    private volatile boolean needsRowCache;

    /** The limit of open files that was last set, and the database that has it. */
    private volatile int files;

    private @Nullable RocksDatabase limited;
    private long checkedPosition = -1;
    private int checksWithoutWrite;
    private int checksWithoutRead;

    /** @param startRound makes the store's upkeep call {@link #tidy} soon */
    StoreShare(RocksTuning tuning, Runnable startRound) {
        this.tuning = tuning;
        this.shared = tuning.shared();
        this.startRound = startRound;
        this.files = tuning.openFilesMax();
        this.needsRowCache = !tuning.isFurther();
        shared.add(this);
    }

    long memtableBytes() {
        return memtableBytes;
    }

    boolean needsRowCache() {
        return needsRowCache;
    }

    /** Whether the node has other stores. */
    boolean isShared() {
        return shared.hasSeveralStores();
    }

    void flushSoon() {
        memtableBytes = 0;
        isFlushDue.set(true);
        startRound.run();
    }

    /** Called about once a second, under the lock for queries. */
    synchronized void check(RocksDatabase database) throws IOException {
        fitRowCache(database.cache());
        checksWithoutWrite = database.position() == checkedPosition ? checksWithoutWrite + 1 : 0;
        checkedPosition = database.position();
        if (checksWithoutWrite > 0) {
            database.buffers().seal();
        }
        if (tuning.isFurther()
                && checksWithoutWrite == IDLE_CHECKS
                && activeMemtableBytes(database.rocks()) >= FLUSHED_BYTES_MIN) {
            flushSoon();
        }
        if (database != limited) {
            limited = database;
            files = tuning.openFilesMax();
        }
        if (files != fittingFiles()) {
            startRound.run();
        }
    }

    /** A further store has a small cache until that overflows, and again once it is not read. */
    private void fitRowCache(RowCache cache) {
        if (tuning.isFurther()) {
            checksWithoutRead = cache.takeWasRead() ? 0 : checksWithoutRead + 1;
            needsRowCache = checksWithoutRead < IDLE_CHECKS && (needsRowCache || cache.hasOverflowed());
        }
        long least = Math.min(tuning.rowCacheBytes(), RocksTuning.CACHE_BYTES_MIN);
        long bytes = needsRowCache ? Math.max(least, shared.rowCacheBytesOfOne()) : least;
        if (bytes != cache.bytesMax() || checksWithoutRead == IDLE_CHECKS) {
            cache.reset(bytes);
        }
    }

    private int fittingFiles() {
        return isShared() ? (int) Math.min(tuning.openFilesMax(), shared.filesOfOne()) : tuning.openFilesMax();
    }

    /** Called after some writes. The caller holds the lock that fixes the families. */
    void tidy(RocksDatabase database) throws IOException {
        if (isFlushDue.getAndSet(false)) {
            database.flush();
        }
        int fitting = fittingFiles();
        if (files != fitting && database.rocks().hasSpaceForFamilies()) {
            limitOpenFiles(database.rocks(), fitting);
            files = fitting;
        }
        if (isShared()) {
            memtableBytes = activeMemtableBytes(database.rocks());
            shared.limitMemtables();
        }
    }

    /** The size of the memtables that take writes. */
    static long activeMemtableBytes(NativeDatabase db) throws IOException {
        try {
            return db.rocksDb().getAggregatedLongProperty("rocksdb.cur-size-active-mem-table");
        } catch (RocksDBException e) {
            throw db.failure("cannot estimate its size", e);
        }
    }

    private static void limitOpenFiles(NativeDatabase db, int files) throws IOException {
        try {
            db.rocksDb()
                    .setDBOptions(
                            MutableDBOptions.builder().setMaxOpenFiles(files).build());
        } catch (RocksDBException e) {
            throw db.failure("cannot limit its open files", e);
        }
    }

    void close() {
        shared.remove(this);
    }
}
