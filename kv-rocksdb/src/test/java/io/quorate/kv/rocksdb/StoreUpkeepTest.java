package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When writes start a round of the upkeep. */
final class StoreUpkeepTest {

    @TempDir Path scratch;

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
    void aFurtherStoreNeedsRoundsUntilItIsClosed() throws IOException {
        RocksKvStore further =
                RocksKvStore.open(scratch.resolve("further"), store.tuning().ofFurtherStore(false));
        try (further) {
            assertThat(store.upkeep().mayHaveWork()).isTrue();
        }
        assertThat(store.upkeep().mayHaveWork()).isFalse();
    }
}
