package io.quorate.kv.rocksdb;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

class RowCacheRaceTest {
    private static final Bytes KEY = Bytes.utf8("key");

    @RaceTest(
            @Planted(
                    in = RowCache.class,
                    right = "if (!isWrittenAbove(hash, position)) { put(hash, row); }",
                    wrong = "put(hash, row);"))
    void noReadLeavesAStaleRow() {
        explore(150, () -> {
            Store store = new Store();
            concurrently(() -> store.write(), () -> store.read(), () -> {
                store.read();
                store.cache.heapBytes();
            });
            store.read();
        });
    }

    /** A key whose value is the position of its last write. */
    private static final class Store {
        final RowCache cache = new RowCache(1 << 20);
        volatile byte stored = 1;
        volatile byte position = 1;

        void write() {
            List<Row> rows = List.of(new Row(0, KEY, Bytes.wrap(new byte[] {2})));
            cache.beginWrite(rows, 2);
            stored = 2;
            cache.endWrite(rows);
            position = 2;
        }

        /** Reads as from a snapshot of the database. */
        void read() throws IOException {
            byte at = position;
            byte shown = stored;
            Optional<Bytes> value = cache.get(0, KEY, at, () -> new byte[] {shown});
            check(value.orElseThrow().get(0) == shown, "the cache returns what the database would");
        }
    }
}
