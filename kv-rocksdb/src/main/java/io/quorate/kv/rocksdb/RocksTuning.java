package io.quorate.kv.rocksdb;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.CompressionType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings of a database.
 *
 * @param blockCacheBytes memory for blocks that were read
 * @param rowCacheBytes heap for the values of keys that were read
 * @param writeBufferBytes memory for changes of all column families that are not in files yet
 * @param compression how files are compressed
 * @param backgroundJobs how many threads may write and merge files
 * @param openFilesMax how many files one database may have open
 * @param backlogBytesMax memory for writes that wait while the disk is full; 0 if {@code logged}
 * @param checkpointBytesMin the store size at and above which snapshots are checkpoints, which copy only the changed
 *     files
 * @param logged whether each write goes to RocksDB's write-ahead log and is durable when it returns; otherwise it is
 *     durable with the next flush
 * @param shared what the stores of the node have in common
 * @param isFurther whether the store is one of many beside the first, and so begins small
 */
record RocksTuning(
        long blockCacheBytes,
        long rowCacheBytes,
        long writeBufferBytes,
        CompressionType compression,
        int backgroundJobs,
        int openFilesMax,
        long backlogBytesMax,
        long checkpointBytesMin,
        boolean logged,
        SharedResources shared,
        boolean isFurther) {

    private static final Logger LOG = LoggerFactory.getLogger(RocksTuning.class);
    private static final int CHECKPOINT_FILES = 32;
    private static final long LITTLE_FREE_BYTES = 512L << 20;

    /** Small buffers, for reading a checkpoint once. */
    static final RocksTuning FOR_CHECKPOINTS = new RocksTuning(
            8 << 20,
            0,
            1 << 20,
            CompressionType.NO_COMPRESSION,
            1,
            CHECKPOINT_FILES,
            0,
            0,
            false,
            new SharedResources(8 << 20, 0, 1 << 20, CHECKPOINT_FILES),
            false);

    /** The value of a setting that means "derive it from the limits of the process". */
    private static final long AUTOMATIC = 0;

    /** A further store flushes at the size of the write buffers divided by this number. */
    private static final int FURTHER_DIVISOR = 4;

    /** A {@link RowBuffer} takes the size of the write buffers divided by this number. */
    static final int ROW_BUFFER_DIVISOR = 32;

    /** Larger batches are hardly faster to insert. With its header, the array fills regions of G1. */
    private static final int ROW_BUFFER_BYTES_MAX = (4 << 20) - 64;

    static final long CACHE_BYTES_MIN = 1L << 20;
    private static final long ROW_CACHE_BYTES_MAX = 32L << 30;
    private static final long BUFFER_BYTES_MIN = 64L << 10;

    /**
     * The largest memtable size that is chosen automatically. Larger memtables make each write slower, and the replay
     * after a crash longer.
     */
    private static final long AUTOMATIC_BUFFER_BYTES_MAX = 128L << 20;

    /** The fewest open files that RocksDB accepts. */
    static final int FILES_MIN = 20;

    private static final int AUTOMATIC_FILES_MAX = 1_024;

    static final List<Setting> SETTINGS = List.of(
            Setting.size(
                    "block_cache_bytes",
                    AUTOMATIC,
                    0,
                    1L << 40,
                    "The size of the block cache, at least 1 MiB. All namespaces of the node share it. 0 takes a sixteenth of the memory of the machine or container."),
            Setting.size(
                    "row_cache_bytes",
                    AUTOMATIC,
                    0,
                    ROW_CACHE_BYTES_MAX,
                    "The size of the cache for single keys that have at most 4 KiB with their"
                            + " value. It is part of the Java heap, and grows as keys are read."
                            + " All namespaces of the node share it."
                            + " It must be at least 1 MiB, and is lowered to half of the heap. 0 takes"
                            + " a sixteenth of the heap."),
            Setting.size(
                    "write_buffer_bytes",
                    AUTOMATIC,
                    0,
                    16L << 30,
                    "The memory for unflushed changes, at least 64 KiB. When it is full, all column families are flushed. In a cluster, an eighth of it, at most 16 MiB, is for buffers in the Java heap. All namespaces of the node share it: beyond it, the one with the most changes is flushed. It is no limit: up to three times as much is in use during flushes, and up to six times on a full disk. 0 takes a 32nd of the memory of the machine or container, at most 128 MiB."),
            Setting.choice("compression", "How files are compressed.", "lz4", "zstd", "none"),
            Setting.number("background_jobs", 2, 1, 64, "How many threads may write and compact files."),
            Setting.number(
                    "open_files_max",
                    AUTOMATIC,
                    0,
                    1_000_000,
                    "How many files the database of each namespace may have open, at least 20. Installing a snapshot opens a further database. With 0, all namespaces of the node share a quarter of the process's limit of open files, with at most 1024 each."),
            Setting.size(
                    "checkpoint_bytes_min",
                    32L << 20,
                    0,
                    1L << 50,
                    "The size of the store from which a snapshot copies only the files that have changed. A smaller store is written whole."));

    static RocksTuning of(Settings settings, boolean logged) {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        long filesMax = system instanceof UnixOperatingSystemMXBean unix ? unix.getMaxFileDescriptorCount() : 0;
        // In a container, getTotalMemorySize returns the container's memory limit.
        return of(settings, logged, system.getTotalMemorySize(), filesMax > 0 ? filesMax : Long.MAX_VALUE);
    }

    /** Reports values that are set explicitly, but too small. */
    static List<SettingProblem> problems(Settings settings) {
        return Stream.of(
                        tooSmall(settings, "block_cache_bytes", CACHE_BYTES_MIN),
                        tooSmall(settings, "row_cache_bytes", CACHE_BYTES_MIN),
                        tooSmall(settings, "write_buffer_bytes", BUFFER_BYTES_MIN),
                        tooFewFiles(settings.number("open_files_max")))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<SettingProblem> tooSmall(Settings settings, String key, long least) {
        long size = settings.size(key);
        return size == AUTOMATIC || size >= least
                ? Optional.empty()
                : Optional.of(
                        new SettingProblem(key, "must be 0 or at least " + (least >> 10) + "KiB, not " + size + "B"));
    }

    private static Optional<SettingProblem> tooFewFiles(long files) {
        return files == AUTOMATIC || files >= FILES_MIN
                ? Optional.empty()
                : Optional.of(
                        new SettingProblem("open_files_max", "must be 0 or at least " + FILES_MIN + ", not " + files));
    }

    /**
     * Derives the tuning from {@code settings}. With the default settings, the block cache, the memtables and the
     * backlog (writes held while the disk is full) together stay within a quarter of {@code memoryBytes}, and the open
     * files within a quarter of {@code filesMax}.
     */
    static RocksTuning of(Settings settings, boolean logged, long memoryBytes, long filesMax) {
        SettingProblem.refuse(problems(settings));
        long buffer = bufferBytes(settings.size("write_buffer_bytes"), memoryBytes);
        // The backlog, which holds writes while the disk is full, must be as large as the
        // memtables: a restart on a full disk replays the unflushed writes into it.
        long backlog = NativeOptions.MEMTABLES_MAX * Math.max(buffer, bufferBytes(AUTOMATIC, memoryBytes));
        long blocks = cacheBytes(settings.size("block_cache_bytes"), memoryBytes);
        long rows = rowCacheBytes(settings.size("row_cache_bytes"));
        long files = settings.number("open_files_max");
        return new RocksTuning(
                blocks,
                rows,
                buffer,
                compression(settings.text("compression")),
                (int) settings.number("background_jobs"),
                openFiles(files, filesMax),
                logged ? 0 : backlog,
                settings.size("checkpoint_bytes_min"),
                logged,
                new SharedResources(
                        blocks, rows, buffer, files == AUTOMATIC ? filesMax / 4 - CHECKPOINT_FILES : Long.MAX_VALUE),
                false);
    }

    /**
     * The part of the write buffers that is left for memtables. The rest is for two {@link RowBuffer}s, and for the
     * batch that is made of one.
     */
    long memtableBytes() {
        return logged ? writeBufferBytes : writeBufferBytes - 4L * rowBufferBytes(writeBufferBytes);
    }

    /** The size of a {@link RowBuffer}, for write buffers of this size. */
    static int rowBufferBytes(long writeBufferBytes) {
        return (int) Math.min(ROW_BUFFER_BYTES_MAX, writeBufferBytes / ROW_BUFFER_DIVISOR);
    }

    /** The tuning of a store beside the one that has this tuning. */
    RocksTuning ofFurtherStore(boolean isLogged) {
        return new RocksTuning(
                blockCacheBytes,
                Math.min(rowCacheBytes, CACHE_BYTES_MIN),
                Math.max(BUFFER_BYTES_MIN, writeBufferBytes / FURTHER_DIVISOR),
                compression,
                backgroundJobs,
                openFilesMax,
                isLogged ? 0 : backlogBytesMax / FURTHER_DIVISOR,
                checkpointBytesMin,
                isLogged,
                shared,
                true);
    }

    /**
     * Whether the snapshot of a store of this size is a checkpoint. It always is on a disk with little free space,
     * since a checkpoint is compressed. A store with a write-ahead log belongs to a standalone node, which takes no
     * checkpoints.
     */
    boolean takesCheckpoint(long storedBytes, long freeBytes) {
        return !logged && (storedBytes >= checkpointBytesMin || freeBytes < LITTLE_FREE_BYTES);
    }

    private static long cacheBytes(long configured, long memoryBytes) {
        return configured == AUTOMATIC ? memoryBytes / 16 : configured;
    }

    /**
     * The size of the row cache, lowered to half of the heap. {@link #problems} cannot check that, since it is also
     * called by command-line tools, whose heap differs from the node's.
     */
    private static long rowCacheBytes(long configured) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        if (configured > heapBytes / 2) {
            LOG.warn(
                    "row_cache_bytes is lowered from {} MiB to half of the heap of {} MiB",
                    configured >> 20,
                    heapBytes >> 20);
            return heapBytes / 2;
        }
        return Math.min(ROW_CACHE_BYTES_MAX, cacheBytes(configured, heapBytes));
    }

    private static long bufferBytes(long configured, long memoryBytes) {
        return configured == AUTOMATIC ? Math.min(AUTOMATIC_BUFFER_BYTES_MAX, memoryBytes / 32) : configured;
    }

    private static int openFiles(long configured, long filesMax) {
        long share = (filesMax / 4 - CHECKPOINT_FILES) / 2;
        return (int) (configured == AUTOMATIC ? Math.max(FILES_MIN, Math.min(AUTOMATIC_FILES_MAX, share)) : configured);
    }

    private static CompressionType compression(String word) {
        switch (word) {
            case "lz4":
                return CompressionType.LZ4_COMPRESSION;
            case "zstd":
                return CompressionType.ZSTD_COMPRESSION;
            default:
                return CompressionType.NO_COMPRESSION;
        }
    }
}
