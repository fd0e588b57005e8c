package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.PositionedOperation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A read of one key loads parts of a file that do not grow with it. */
class LoadedFiltersTest {

    private static final int KEYS = 200_000;

    /** Less than half of the filter for all keys. */
    private static final long LOADED_MAX = KEYS / 2;

    @TempDir
    Path scratch = Path.of("");

    @Test
    void readOfAKeyLoadsNoFilterOfAllKeys() throws RocksDBException {
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            List<PositionedOperation> puts = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                puts.add(new PositionedOperation(i + 1, Stores.put(Stores.MAIN, "key" + i, "v")));
            }
            store.apply(puts);
        }
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            store.database().rocksDb().compactRange(store.handle(Stores.MAIN));
        }
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            RocksDB db = store.database().rocksDb();
            db.setPerfLevel(PerfLevel.ENABLE_COUNT);
            db.getPerfContext().reset();

            assertThat(Stores.get(store, Stores.MAIN, "key777")).contains("v");

            assertThat(db.getPerfContext().getBlockReadByte()).isBetween(1L, LOADED_MAX);
            db.setPerfLevel(PerfLevel.DISABLE);
        }
    }
}
