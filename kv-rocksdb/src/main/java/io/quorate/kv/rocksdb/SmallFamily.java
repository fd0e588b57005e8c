package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.rocksdb.ReadOptions;

/**
 * Finds the keys of a family that is cheaper to empty than to replace. Deleted and overwritten keys count towards its
 * size, since scans have to skip them. So a family that is emptied again and again is replaced before it slows them
 * down.
 */
final class SmallFamily {

    static final int ENTRIES_MAX = 1_024;

    private static final long TABLE_BYTES_MAX = 16 << 10;
    private static final long KEY_BYTES_MAX = 256 << 10;

    private SmallFamily() {}

    /** The keys that a family may have once {@code unwritten} is written; empty if it is too large. */
    static Optional<Set<Bytes>> keysOf(RocksDatabase database, Family family, List<Row> unwritten) throws IOException {
        Set<Bytes> keys = new HashSet<>();
        for (Row row : unwritten) {
            if (row.family() == family.number()) {
                keys.add(row.key());
            }
        }
        FamilyLoad load = FamilyLoad.of(database.rocks(), family.handle());
        if (load.memtableEntries() + keys.size() > ENTRIES_MAX || load.tableBytes() > TABLE_BYTES_MAX) {
            return Optional.empty();
        }
        Contents.Pinned state = database.pin();
        try (ReadOptions reading = new ReadOptions().setSnapshot(state.snapshot());
                Contents.Scan scan = state.contents().scan(family, reading, KeyRange.all(family.name()))) {
            KvCursor stored = scan.cursor();
            long bytes = 0;
            for (stored.seek(Bytes.EMPTY); stored.isValid(); stored.next()) {
                Bytes key = stored.key();
                keys.add(key);
                bytes += key.size();
                if (keys.size() > ENTRIES_MAX || bytes > KEY_BYTES_MAX) {
                    return Optional.empty();
                }
            }
        } finally {
            database.rocks().release(state.snapshot());
        }
        return Optional.of(keys);
    }
}
