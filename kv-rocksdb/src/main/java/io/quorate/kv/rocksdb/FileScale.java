package io.quorate.kv.rocksdb;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.MutableColumnFamilyOptions;

/**
 * The sizes of RocksDB's memtables, files and levels. A flush or compaction needs free space for all that it writes
 * before it frees anything. So on a small or nearly full disk, these sizes shrink until each such step fits into the
 * space that a node keeps in reserve.
 *
 * @param fileBytes the size of a table file; a power of two
 */
record FileScale(long fileBytes) {

    /** RocksDB's own sizes. */
    static final FileScale FULL = new FileScale(64 << 20);

    static final long FILE_BYTES_MIN = 1 << 20;

    /** A compaction usually merges one file with ten of the next level. */
    private static final int FILES_OF_COMPACTION = 12;

    private static final int FILES_OF_FULL_COMPACTION = 25;
    private static final int FILES_OF_FIRST_LEVEL = 4;
    private static final int FILES_OF_MEMTABLE = 2;
    private static final int FILES_IN_FREE_SPACE = 16;
    private static final int FILES_IN_ALL_SPACE = 128;

    /** @param storedBytes what the store takes already */
    static FileScale of(long freeBytes, long storedBytes) {
        long bytes = Math.min(
                freeBytes / FILES_IN_FREE_SPACE, freeBytes / FILES_IN_ALL_SPACE + storedBytes / FILES_IN_ALL_SPACE);
        return new FileScale(Long.highestOneBit(Math.max(FILE_BYTES_MIN, Math.min(FULL.fileBytes, bytes))));
    }

    /** The scale for a database that is about to be opened or created. */
    static FileScale at(Path directory) {
        File[] files = directory.toFile().listFiles();
        return files == null
                ? of(freeBytes(directory.resolveSibling("")), 0)
                : of(
                        freeBytes(directory),
                        Arrays.stream(files).mapToLong(File::length).sum());
    }

    /** The free space; {@link Long#MAX_VALUE} if the file system does not report it. */
    static long freeBytes(Path directory) {
        File disk = directory.toFile();
        long free = disk.getUsableSpace();
        return free == 0 && disk.getTotalSpace() == 0 ? Long.MAX_VALUE : free;
    }

    /** The scale that follows this one. It grows late, so that it does not flap. */
    FileScale next(long freeBytes, long storedBytes) {
        FileScale fitting = of(freeBytes, storedBytes);
        FileScale cautious = of(freeBytes / 2, storedBytes / 2);
        if (fitting.fileBytes < fileBytes) {
            return fitting;
        }
        return cautious.fileBytes > fileBytes ? cautious : this;
    }

    void applyTo(ColumnFamilyOptions options, RocksTuning tuning) {
        options.setWriteBufferSize(memtableBytes(tuning))
                .setTargetFileSizeBase(fileBytes)
                .setMaxBytesForLevelBase(FILES_OF_FIRST_LEVEL * fileBytes)
                .setMaxCompactionBytes(compactionBytes());
    }

    /** As {@link #applyTo}, for a family that is open. */
    MutableColumnFamilyOptions change(RocksTuning tuning) {
        return MutableColumnFamilyOptions.builder()
                .setWriteBufferSize(memtableBytes(tuning))
                .setTargetFileSizeBase(fileBytes)
                .setMaxBytesForLevelBase(FILES_OF_FIRST_LEVEL * fileBytes)
                .setMaxCompactionBytes(compactionBytes())
                .build();
    }

    private long memtableBytes(RocksTuning tuning) {
        return equals(FULL) ? tuning.memtableBytes() : Math.min(tuning.memtableBytes(), FILES_OF_MEMTABLE * fileBytes);
    }

    private long compactionBytes() {
        return (equals(FULL) ? FILES_OF_FULL_COMPACTION : FILES_OF_COMPACTION) * fileBytes;
    }
}
