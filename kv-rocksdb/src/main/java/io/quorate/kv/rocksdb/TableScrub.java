package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Supplier;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Checks the checksums in the table files of a store. It holds no lock of the store while it reads. */
final class TableScrub {

    private static final long STEP_BYTES = 16 << 20;

    private final Supplier<NavigableMap<String, Long>> tables;
    private String last = "";

    /**
     * The file that was newest when the current pass began. The pass ends at this file, since new files could otherwise
     * prolong it forever.
     */
    private String end = "";

    /** @param tables the sizes of the files in use, by path */
    TableScrub(Supplier<NavigableMap<String, Long>> tables) {
        this.tables = tables;
    }

    void checkAll() {
        tables.get().keySet().forEach(this::check);
    }

    /** Verifies the next large table file or several small ones, and returns their total size. */
    long checkNext() {
        NavigableMap<String, Long> all = tables.get();
        if (!all.isEmpty() && all.subMap(last, false, end, true).isEmpty()) {
            last = "";
            end = all.lastKey();
        }
        long bytes = 0;
        for (Map.Entry<String, Long> next : all.subMap(last, false, end, true).entrySet()) {
            last = next.getKey();
            check(last);
            bytes += next.getValue();
            if (bytes >= STEP_BYTES) {
                break;
            }
        }
        return bytes;
    }

    private void check(String path) {
        try {
            verify(Path.of(path));
        } catch (IOException e) {
            // The failure is no damage if a compaction has removed the file meanwhile.
            if (tables.get().containsKey(path)) {
                throw DamagedDatabaseException.unchecked(e);
            }
        }
    }

    /** Checks all blocks of a table file. */
    static void verify(Path table) throws IOException {
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            reader.verifyChecksum();
        } catch (RocksDBException e) {
            throw RocksErrors.ofStoredFiles(table, "fails its check", e);
        }
    }
}
