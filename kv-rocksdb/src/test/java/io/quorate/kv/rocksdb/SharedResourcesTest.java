package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class SharedResourcesTest {
    private static final String VALUE = "v".repeat(2_000);

    @TempDir
    Path directory;

    private final List<RocksKvStore> stores = new ArrayList<>();

    private RocksKvStore open() throws IOException {
        Settings settings = Settings.of(
                new RocksKvStoreProvider(), Map.of("write_buffer_bytes", "16MiB", "row_cache_bytes", "16MiB"));
        RocksTuning tuning = stores.isEmpty()
                ? RocksTuning.of(settings, false, 1L << 30, 1_152)
                : stores.get(0).tuning().ofFurtherStore(false);
        RocksKvStore store = RocksKvStore.open(directory.resolve("store-" + stores.size()), tuning);
        stores.add(store);
        return store;
    }

    @AfterEach
    void close() {
        stores.forEach(RocksKvStore::close);
    }

    private static void fill(RocksKvStore store, int keys) {
        for (int i = 0; i < keys; i++) {
            Stores.apply(store, Stores.put(Stores.MAIN, "key" + i, VALUE));
        }
    }

    private static void read(RocksKvStore store, int keys) {
        for (int i = 0; i < keys; i++) {
            assertThat(Stores.get(store, Stores.MAIN, "key" + i)).contains(VALUE);
        }
    }

    private static void check(RocksKvStore store, int times) {
        for (int i = 0; i < times; i++) {
            store.resumeWrites();
            store.upkeep().run();
        }
        store.upkeep().run();
    }

    @Test
    void largestMemtableIsFlushedWhenAllTogetherExceedTheLimit() throws IOException {

        RocksKvStore busy = open();
        List<RocksKvStore> quiet = List.of(open(), open(), open(), open(), open());
        fill(busy, 3_500);
        check(busy, 0);
        assertThat(StoreShare.activeMemtableBytes(busy.database())).isGreaterThan(6 << 20);
        for (RocksKvStore store : quiet) {
            fill(store, 1_100);
            check(store, 0);
        }
        check(busy, 0);
        assertThat(StoreShare.activeMemtableBytes(busy.database())).isLessThan(64 << 10);
        for (RocksKvStore store : quiet) {
            assertThat(StoreShare.activeMemtableBytes(store.database())).isGreaterThan(2 << 20);
        }
    }

    @Test
    void furtherStoreTakesMemoryOnlyWhileItIsUsed() throws IOException {
        SharedResources shared = open().tuning().shared();
        RocksKvStore further = open();
        fill(further, 700);
        check(further, 1);
        assertThat(shared.rowCacheBytesOfOne()).isEqualTo(16 << 20);
        read(further, 700);
        check(further, 1);
        assertThat(shared.rowCacheBytesOfOne()).isEqualTo(8 << 20);

        check(further, StoreShare.IDLE_CHECKS);
        assertThat(shared.rowCacheBytesOfOne()).isEqualTo(16 << 20);
        assertThat(StoreShare.activeMemtableBytes(further.database())).isLessThan(64 << 10);
        read(further, 700);
    }

    @Test
    void storesShareOneBlockCacheAndTheOpenFiles() throws IOException, RocksDBException {
        RocksKvStore first = open();
        RocksKvStore further = open();
        fill(further, 500);
        check(further, StoreShare.IDLE_CHECKS + 1);
        read(further, 500);
        assertThat(first.database().rocksDb().getLongProperty("rocksdb.block-cache-usage"))
                .isGreaterThan(500_000);

        assertThat(first.database().rocksDb().getDBOptions().maxOpenFiles()).isEqualTo(128);
        check(first, 1);
        assertThat(first.database().rocksDb().getDBOptions().maxOpenFiles()).isEqualTo(64);
    }
}
