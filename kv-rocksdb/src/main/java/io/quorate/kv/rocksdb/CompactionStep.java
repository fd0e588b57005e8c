package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.rocksdb.LevelMetaData;
import org.rocksdb.SstFileMetaData;

/**
 * One compaction that fits into the free space: it merges files with those below them.
 *
 * @param files the names of the upper files; RocksDB adds the lower ones that they overlap
 */
record CompactionStep(List<String> files, int outputLevel) {

    /** The next step towards having all files in the last level; empty if none fits. */
    static Optional<CompactionStep> next(List<LevelMetaData> levels, long freeBytes) {
        List<LevelMetaData> used = levels.stream()
                .filter(level -> !level.files().isEmpty() || level.level() == levels.size() - 1)
                .toList();
        for (int i = 0; i + 1 < used.size(); i++) {
            LevelMetaData below = used.get(i + 1);
            for (List<SstFileMetaData> upper : choices(used.get(i))) {
                // The log needs some of the space meanwhile.
                if (outputBytes(upper, below.files()) <= freeBytes - freeBytes / 3) {
                    List<String> names =
                            upper.stream().map(SstFileMetaData::fileName).toList();
                    return Optional.of(new CompactionStep(names, below.level()));
                }
            }
        }
        return Optional.empty();
    }

    /** The files of level 0 overlap, so they move together. Others move one at a time. */
    private static List<List<SstFileMetaData>> choices(LevelMetaData level) {
        return level.level() == 0
                ? List.of(level.files())
                : level.files().stream().map(List::of).toList();
    }

    /** An estimate, which takes each deletion to free a value of average size. */
    private static long outputBytes(List<SstFileMetaData> upper, List<SstFileMetaData> lower) {
        Bytes first = Collections.min(
                upper.stream().map(file -> Bytes.wrap(file.smallestKey())).toList());
        Bytes last = Collections.max(
                upper.stream().map(file -> Bytes.wrap(file.largestKey())).toList());
        long bytes = 0;
        long entries = 0;
        for (SstFileMetaData file : lower) {
            if (Bytes.wrap(file.largestKey()).compareTo(first) >= 0
                    && Bytes.wrap(file.smallestKey()).compareTo(last) <= 0) {
                bytes += file.size();
                entries += file.numEntries();
            }
        }
        long deletions = upper.stream().mapToLong(SstFileMetaData::numDeletions).sum();
        double kept = entries == 0 ? 1 : Math.max(0, 1 - (double) deletions / entries);
        return (long) (kept * bytes)
                + upper.stream().mapToLong(SstFileMetaData::size).sum();
    }
}
