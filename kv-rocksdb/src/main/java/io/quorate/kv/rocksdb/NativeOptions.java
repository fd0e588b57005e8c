package io.quorate.kv.rocksdb;

import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/** RocksDB's options. They have to stay open as long as the database that uses them. */
final class NativeOptions implements AutoCloseable {

    private static final long INFO_LOG_BYTES = 1L << 20;
    private static final long INFO_LOG_FILES = 4;
    private static final int STOP_FILES = 36;
    private static final long STOP_BYTES = 256L << 30;
    private static final int BLOCK_BYTES = 4 << 10;
    private static final double BLOOM_BITS_PER_KEY = 10;

    /** The share of a memtable for its Bloom filter, which spares most reads a search in it. */
    private static final double MEMTABLE_FILTER_SHARE = 0.005;

    /** One takes writes, while a snapshot's flush may queue behind another. */
    private static final int MEMTABLES_MAX = 3;

    /**
     * Files are written back in parts of this size, so that no large sync delays those of the log.
     */
    private static final long SYNC_BYTES = 1 << 20;

    /** Each checkpoint copies the manifest. */
    private static final long MANIFEST_BYTES_MAX = 16 << 20;

    /**
     * A file with this number of successive deletions is compacted soon, since reads have to pass
     * over them.
     */
    private static final long DELETIONS_MAX = 4_096;

    /** So is a file with this share of deletions, however few: each may free a large old value. */
    private static final double DELETIONS_SHARE_MAX = 0.4;

    private final LRUCache cache;
    private final BloomFilter bloom = new BloomFilter(BLOOM_BITS_PER_KEY);
    private final SstFileManager space = watchedSpace();
    private final TablePropertiesCollectorFactory deletions =
            TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
                    DELETIONS_MAX, DELETIONS_MAX, DELETIONS_SHARE_MAX);
    private final ColumnFamilyOptions family;
    private final DBOptions database;
    private final WriteOptions durableWrite = new WriteOptions().setSync(true);
    private final WriteOptions nonBlockingWrite =
            new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
    private final FlushOptions flush = new FlushOptions().setWaitForFlush(true);
    private final FlushOptions backgroundFlush =
            new FlushOptions().setWaitForFlush(false).setAllowWriteStall(true);
    private final FlushOptions lastFlush =
            new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);

    private static SstFileManager watchedSpace() {
        try {
            return new SstFileManager(Env.getDefault());
        } catch (RocksDBException e) {
            throw new IllegalStateException("RocksDB cannot watch the space on the disk", e);
        }
    }

    NativeOptions(RocksTuning tuning) {
        cache = new LRUCache(tuning.blockCacheBytes());
        family =
                familyOptions()
                        .setWriteBufferSize(tuning.writeBufferBytes())
                        .setMaxWriteBufferNumber(MEMTABLES_MAX)
                        .setMemtableWholeKeyFiltering(true)
                        .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE)
                        .setCompressionType(tuning.compression())
                        // Writes are stopped, but not slowed down before: a slowed write waits
                        // inside RocksDB, and waits for ever if writes are then stopped.
                        .setLevel0SlowdownWritesTrigger(STOP_FILES)
                        .setLevel0StopWritesTrigger(STOP_FILES)
                        .setSoftPendingCompactionBytesLimit(STOP_BYTES)
                        .setHardPendingCompactionBytesLimit(STOP_BYTES)
                        .setTableFormatConfig(
                                new BlockBasedTableConfig()
                                        .setBlockCache(cache)
                                        .setBlockSize(BLOCK_BYTES)
                                        .setDataBlockIndexType(
                                                DataBlockIndexType.kDataBlockBinaryAndHash)
                                        .setFilterPolicy(bloom)
                                        // In parts: the filter of a large file would not fit one
                                        // of the cache's shards, and each read would load it.
                                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                                        .setPartitionFilters(true)
                                        .setCacheIndexAndFilterBlocks(true)
                                        .setPinL0FilterAndIndexBlocksInCache(true));
        database =
                new DBOptions()
                        .setDbWriteBufferSize(tuning.writeBufferBytes())
                        .setMaxBackgroundJobs(tuning.backgroundJobs())
                        .setMaxOpenFiles(tuning.openFilesMax())
                        .setBytesPerSync(SYNC_BYTES)
                        .setMaxManifestFileSize(MANIFEST_BYTES_MAX)
                        // Without a log a crash takes all data that was not flushed. It must take
                        // the same from all column families, or the position would not fit.
                        .setAtomicFlush(true)
                        // The store flushes when it closes, unless a write failed.
                        .setAvoidFlushDuringShutdown(true)
                        // Synced data is never dropped silently: the database does not open if
                        // anything but a torn last record is damaged.
                        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                        // A failed write is final until the store is opened again.
                        .setMaxBgErrorResumeCount(0)
                        // Handles a full disk: waits for room, and then writes new files.
                        .setSstFileManager(space)
                        .setInfoLogLevel(InfoLogLevel.INFO_LEVEL)
                        .setMaxLogFileSize(INFO_LOG_BYTES)
                        .setKeepLogFileNum(INFO_LOG_FILES);
    }

    /** Only options of a whole database take the collector. */
    private ColumnFamilyOptions familyOptions() {
        try (Options whole = new Options()) {
            whole.setTablePropertiesCollectorFactory(List.of(deletions));
            return new ColumnFamilyOptions(whole);
        }
    }

    ColumnFamilyOptions family() {
        return family;
    }

    SstFileManager space() {
        return space;
    }

    DBOptions database() {
        return database;
    }

    WriteOptions durableWrite() {
        return durableWrite;
    }

    /** Not logged, and fails where others would wait. */
    WriteOptions nonBlockingWrite() {
        return nonBlockingWrite;
    }

    FlushOptions flush() {
        return flush;
    }

    FlushOptions backgroundFlush() {
        return backgroundFlush;
    }

    /** As {@link #flush}, but does not wait until writes can continue afterwards. */
    FlushOptions lastFlush() {
        return lastFlush;
    }

    @Override
    public void close() {
        lastFlush.close();
        backgroundFlush.close();
        flush.close();
        nonBlockingWrite.close();
        durableWrite.close();
        database.close();
        family.close();
        deletions.close();
        space.close();
        bloom.close();
        cache.close();
    }
}
