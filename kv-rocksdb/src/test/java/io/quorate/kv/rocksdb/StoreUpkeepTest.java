package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Env;
import org.rocksdb.OptionsUtil;
import org.rocksdb.RocksDBException;

/** When writes start a round of the upkeep. */
final class StoreUpkeepTest {

    @TempDir
    Path scratch;

    private RocksKvStore store;

    @BeforeEach
    void openWithALargeFamily() {
        store = Stores.open(scratch.resolve("first"), false, Map.of());
        Stores.apply(store, Stores.create("large"));
        assertThat(store.upkeep().mayHaveWork()).as("without spare families").isTrue();
        for (int i = 0; i <= SmallFamily.ENTRIES_MAX; i++) {
            Stores.apply(store, Stores.put("large", "key" + i, "v".repeat(300)));
        }
        store.upkeep().run();
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void theOnlyStoreOfANodeNeedsNoRoundOnceItHasSpareFamilies() {
        assertThat(store.upkeep().mayHaveWork()).isFalse();
    }

    @Test
    void aDroppedFamilyNeedsRounds() {
        Stores.apply(store, Stores.drop("large"));
        assertThat(store.upkeep().mayHaveWork()).isTrue();
    }

    @Test
    void aFamilyThatGrowsOnANearlyFullDiskGetsSmallFiles() throws Exception {
        store.upkeep().check(16 << 20);
        store.upkeep().run();
        assertThat(store.upkeep().mayHaveWork()).isTrue();
        long before = familiesWithSmallFiles();

        for (int i = 0; i < 64; i++) {
            Stores.apply(store, Stores.put(Stores.MAIN, "more" + i, "v".repeat(64 << 10)));
        }
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (familiesWithSmallFiles() == before) {
            assertThat(System.nanoTime()).as("the deadline of a round").isLessThan(deadline);
            Thread.sleep(1);
        }
    }

    /** As RocksDB has recorded it, in the newest file of its options. */
    private long familiesWithSmallFiles() throws IOException, RocksDBException {
        String directory = store.database().rocksDb().getName();
        Path options = Path.of(directory, OptionsUtil.getLatestOptionsFileName(directory, Env.getDefault()));
        String setting = "target_file_size_base=" + FileScale.FILE_BYTES_MIN;
        return Files.readAllLines(options).stream()
                .map(String::strip)
                .filter(setting::equals)
                .count();
    }

    @Test
    void aFurtherStoreNeedsRoundsUntilItIsClosed() throws IOException {
        RocksKvStore further =
                RocksKvStore.open(scratch.resolve("further"), store.tuning().ofFurtherStore(false));
        try (further) {
            assertThat(store.upkeep().mayHaveWork()).isTrue();
        }
        assertThat(store.upkeep().mayHaveWork()).isFalse();
    }
}
