package io.quorate.kv.rocksdb;

import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.Env;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.Priority;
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

    /** The share of a memtable for its Bloom filter, which lets most reads skip the memtable. */
    private static final double MEMTABLE_FILTER_SHARE = 0.005;

    /**
     * The maximum number of memtables: one that takes writes, one that is being flushed, and one whose flush, started
     * by a snapshot, is queued behind that flush.
     */
    static final int MEMTABLES_MAX = 3;

    /** Files are synced incrementally in chunks of this size, so that no large sync delays the syncs of the log. */
    private static final long SYNC_BYTES = 1 << 20;

    /**
     * The size from which RocksDB rewrites its manifest. It is small, since each checkpoint copies the manifest, and
     * each start replays it.
     */
    private static final long MANIFEST_BYTES_MAX = 1 << 20;

    /** A file with this number of successive deletions is compacted soon, since reads have to skip them. */
    private static final long DELETIONS_MAX = 4_096;

    /**
     * A file in which this share of the entries are deletions is compacted soon, however small it is: each deletion may
     * free a large old value.
     */
    private static final double DELETIONS_SHARE_MAX = 0.4;

    /** Each family's memtable allocates its filter at once, and its other memory in such blocks. */
    private static final long SMALL_ARENA_BYTES = 128 << 10;

    private static final double SMALL_FILTER_SHARE = 0.002;

    private final FileScale scale;
    private final SharedResources shared;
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
    private final FlushOptions promptFlush =
            new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true);

    private static SstFileManager watchedSpace() {
        try {
            return new SstFileManager(Env.getDefault());
        } catch (RocksDBException e) {
            throw new IllegalStateException("RocksDB cannot watch the space on the disk", e);
        }
    }

    NativeOptions(RocksTuning tuning, FileScale scale) {
        this.scale = scale;
        this.shared = tuning.shared();
        Cache cache = shared.acquireBlockCache();
        family = familyOptions()
                .setMaxWriteBufferNumber(MEMTABLES_MAX)
                .setMemtableWholeKeyFiltering(true)
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE)
                .setCompressionType(tuning.compression())
                // The slowdown and stop thresholds are equal, so writes are never slowed
                // down: a slowed write waits inside RocksDB, and would wait forever if
                // writes were then stopped.
                .setLevel0SlowdownWritesTrigger(STOP_FILES)
                .setLevel0StopWritesTrigger(STOP_FILES)
                .setSoftPendingCompactionBytesLimit(STOP_BYTES)
                .setHardPendingCompactionBytesLimit(STOP_BYTES)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setBlockSize(BLOCK_BYTES)
                        .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash)
                        .setFilterPolicy(bloom)
                        // Partition the filters: a large file's whole filter would
                        // not fit into a cache shard, so each read would reload it.
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true)
                        .setCacheIndexAndFilterBlocks(true)
                        .setPinL0FilterAndIndexBlocksInCache(true));
        scale.applyTo(family, tuning);
        database = new DBOptions()
                .setDbWriteBufferSize(tuning.memtableBytes())
                .setMaxBackgroundJobs(tuning.backgroundJobs())
                .setMaxOpenFiles(tuning.openFilesMax())
                .setBytesPerSync(SYNC_BYTES)
                .setMaxManifestFileSize(MANIFEST_BYTES_MAX)
                .setManifestPreallocationSize(MANIFEST_BYTES_MAX)
                // Without a write-ahead log, a crash loses all unflushed data. All column
                // families must lose the same writes, or they would not match the stored
                // position.
                .setAtomicFlush(true)
                // RocksDB need not flush at shutdown: the store does that itself when it
                // closes, unless a write failed.
                .setAvoidFlushDuringShutdown(true)
                // Synced data is never dropped silently: the database does not open if
                // anything but a torn last record is damaged.
                .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                // Do not resume automatically after a failed write: the error stays until
                // the store is opened again. A full disk is the exception; see below.
                .setMaxBgErrorResumeCount(0)
                // Handles a full disk: waits for free space, and then writes new files.
                .setSstFileManager(space)
                .setInfoLogLevel(InfoLogLevel.INFO_LEVEL)
                .setMaxLogFileSize(INFO_LOG_BYTES)
                .setKeepLogFileNum(INFO_LOG_FILES);
        if (tuning.isFurther()) {
            makeSmall(tuning);
        }
    }

    /** Keeps an empty store small, and the work of one busy store from holding up the others. */
    private void makeSmall(RocksTuning tuning) {
        family.setArenaBlockSize(Math.min(SMALL_ARENA_BYTES, tuning.writeBufferBytes() / 8))
                .setMemtablePrefixBloomSizeRatio(SMALL_FILTER_SHARE);
        database.setManifestPreallocationSize(SMALL_ARENA_BYTES)
                .setTableCacheNumshardbits(2)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0);
        // All databases of a process share these threads, and each takes only its background jobs.
        Env.getDefault().incBackgroundThreadsIfNeeded(tuning.backgroundJobs(), Priority.HIGH);
        Env.getDefault().incBackgroundThreadsIfNeeded(2 * tuning.backgroundJobs(), Priority.LOW);
    }

    /**
     * Creates the column family options, with the collector that triggers compactions after many deletions. RocksDB
     * accepts that collector only through {@link Options}, so the result is derived from such an object.
     */
    private ColumnFamilyOptions familyOptions() {
        Properties hinted = new Properties();
        // Batches are sorted, so a memtable searches each key's place from that of the key before.
        // RocksDB's Java API has no setter for this.
        hinted.setProperty("memtable_insert_with_hint_prefix_extractor", "rocksdb.CappedPrefix.0");
        try (DBOptions unused = new DBOptions();
                ColumnFamilyOptions parsed =
                        Objects.requireNonNull(ColumnFamilyOptions.getColumnFamilyOptionsFromProps(hinted));
                Options combined = new Options(unused, parsed)) {
            combined.setTablePropertiesCollectorFactory(List.of(deletions));
            return new ColumnFamilyOptions(combined);
        }
    }

    ColumnFamilyOptions family() {
        return family;
    }

    FileScale scale() {
        return scale;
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

    /** Options for a write without the write-ahead log, which fails instead of waiting if writes are stopped. */
    WriteOptions nonBlockingWrite() {
        return nonBlockingWrite;
    }

    FlushOptions flush() {
        return flush;
    }

    FlushOptions backgroundFlush() {
        return backgroundFlush;
    }

    /**
     * Options for a flush that cannot wait, as at closing. Like {@link #flush} it waits for completion, but it starts
     * at once, even if that stalls writes.
     */
    FlushOptions promptFlush() {
        return promptFlush;
    }

    @Override
    public void close() {
        promptFlush.close();
        backgroundFlush.close();
        flush.close();
        nonBlockingWrite.close();
        durableWrite.close();
        database.close();
        family.close();
        deletions.close();
        space.close();
        bloom.close();
        shared.releaseBlockCache();
    }
}
