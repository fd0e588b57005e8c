package io.quorate.kv.rocksdb;

import com.sun.management.OperatingSystemMXBean;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rocksdb.CompressionType;

/**
 * The settings of a database.
 *
 * @param blockCacheBytes memory for blocks that were read
 * @param writeBufferBytes memory for changes of all column families that are not in files yet
 * @param compression how files are compressed
 * @param backgroundJobs how many threads may write and merge files
 * @param openFilesMax how many files may be open
 * @param checkpointBytesMin the store size at and above which snapshots are checkpoints
 * @param logged whether each write goes to a log and is durable when it returns; otherwise it is
 *     durable with the next flush
 */
record RocksTuning(
        long blockCacheBytes,
        long writeBufferBytes,
        CompressionType compression,
        int backgroundJobs,
        int openFilesMax,
        long checkpointBytesMin,
        boolean logged) {

    /** Small buffers, for reading a checkpoint once. */
    static final RocksTuning FOR_CHECKPOINTS =
            new RocksTuning(8 << 20, 1 << 20, CompressionType.NO_COMPRESSION, 1, 64, 0, false);

    /** The value of a size setting that means "derive it from the machine's memory". */
    private static final long AUTOMATIC = 0;

    private static final long CACHE_BYTES_MIN = 1L << 20;
    private static final long BUFFER_BYTES_MIN = 64L << 10;

    /** Larger memtables make each write slower, and the replay after a crash longer. */
    private static final long AUTOMATIC_BUFFER_BYTES_MAX = 128L << 20;

    static final List<Setting> SETTINGS =
            List.of(
                    Setting.size(
                            "block_cache_bytes",
                            AUTOMATIC,
                            0,
                            1L << 40,
                            "The size of the block cache, at least 1 MiB. 0 takes a sixteenth of the memory of the machine or container."),
                    Setting.size(
                            "write_buffer_bytes",
                            AUTOMATIC,
                            0,
                            16L << 30,
                            "The size of unflushed changes at which all column families are flushed, at least 64 KiB. Up to three times as much is in use during flushes. 0 takes a 32nd of the memory of the machine or container, at most 128 MiB."),
                    Setting.choice(
                            "compression", "How files are compressed.", "lz4", "zstd", "none"),
                    Setting.number(
                            "background_jobs",
                            2,
                            1,
                            64,
                            "How many threads may write and compact files."),
                    Setting.number(
                            "open_files_max",
                            1024,
                            64,
                            1_000_000,
                            "How many files of the database may be open."),
                    Setting.size(
                            "checkpoint_bytes_min",
                            32L << 20,
                            0,
                            1L << 50,
                            "The size of the store from which a snapshot copies only the files that have changed. A smaller store is written whole."));

    static RocksTuning of(Settings settings, boolean logged) {
        // In a container, the JVM reports the container's limit.
        return of(
                settings,
                logged,
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                        .getTotalMemorySize());
    }

    /** Reports sizes that are set explicitly, but too small. */
    static List<SettingProblem> problems(Settings settings) {
        return Stream.of(
                        tooSmall(settings, "block_cache_bytes", CACHE_BYTES_MIN),
                        tooSmall(settings, "write_buffer_bytes", BUFFER_BYTES_MIN))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<SettingProblem> tooSmall(Settings settings, String key, long least) {
        long size = settings.size(key);
        return size == AUTOMATIC || size >= least
                ? Optional.empty()
                : Optional.of(
                        new SettingProblem(
                                key,
                                "must be 0 or at least "
                                        + (least >> 10)
                                        + "KiB, not "
                                        + size
                                        + "B"));
    }

    static RocksTuning of(Settings settings, boolean logged, long memoryBytes) {
        SettingProblem.refuse(problems(settings));
        return new RocksTuning(
                cacheBytes(settings.size("block_cache_bytes"), memoryBytes),
                bufferBytes(settings.size("write_buffer_bytes"), memoryBytes),
                compression(settings.text("compression")),
                (int) settings.number("background_jobs"),
                (int) settings.number("open_files_max"),
                settings.size("checkpoint_bytes_min"),
                logged);
    }

    /**
     * Whether the snapshot of a store of this size is a checkpoint. A logged store belongs to a
     * standalone node, which takes no checkpoints.
     */
    boolean takesCheckpoint(long storedBytes) {
        return !logged && storedBytes >= checkpointBytesMin;
    }

    private static long cacheBytes(long configured, long memoryBytes) {
        return configured == AUTOMATIC ? memoryBytes / 16 : configured;
    }

    private static long bufferBytes(long configured, long memoryBytes) {
        return configured == AUTOMATIC
                ? Math.min(AUTOMATIC_BUFFER_BYTES_MAX, memoryBytes / 32)
                : configured;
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
