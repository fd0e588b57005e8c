package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** How a store gives space back, and gets along with little of it. */
@Timeout(60)
final class ReclaimTest {

    private static final long MIB = 1 << 20;

    @TempDir
    Path scratch;

    /** Overwriting leaves no deletions, which would make RocksDB compact by itself. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacedValuesAndDroppedFamiliesAreFreedWithoutFurtherWrites(boolean logged)
            throws IOException, InterruptedException, RocksDBException {
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), logged, Map.of())) {
            byte[] noise = new byte[(int) MIB];
            new Random(1).nextBytes(noise);
            Bytes key = Bytes.utf8("k");
            Stores.apply(store, Stores.create("b"), new KvOperation.Put("b", key, Bytes.wrap(noise)));
            Stores.apply(store, new KvOperation.Put(Stores.MAIN, key, Bytes.wrap(noise)));
            store.database().rocksDb().compactRange(store.database().handles().get(1));
            store.reclaimSpace();
            assertThat(tableBytes(store)).isGreaterThan(2 * MIB);

            Stores.apply(store, Stores.put(Stores.MAIN, "k", "small"), Stores.drop("b"));
            while (!store.reclaimSpace()) {
                TimeUnit.MILLISECONDS.sleep(10);
            }

            assertThat(tableBytes(store)).isLessThan(MIB / 10);
            assertThat(Stores.get(store, Stores.MAIN, "k")).contains("small");
        }
    }

    private static long tableBytes(RocksKvStore store) throws IOException {
        return store.database().tables().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Test
    void filesAreSmallOnASmallOrNearlyFullDisk() {
        assertThat(FileScale.of(100_000 * MIB, 0)).isEqualTo(FileScale.FULL);
        assertThat(FileScale.of(Long.MAX_VALUE, MIB)).isEqualTo(FileScale.FULL);
        assertThat(FileScale.of(300 * MIB, 0).fileBytes()).isEqualTo(2 * MIB);
        assertThat(FileScale.of(256 * MIB, 100_000 * MIB).fileBytes()).isEqualTo(16 * MIB);
        assertThat(FileScale.of(0, 0).fileBytes()).isEqualTo(MIB);
    }

    @Test
    void theScaleShrinksAtOnceAndGrowsLate() {
        FileScale scale = FileScale.of(512 * MIB, 0);

        assertThat(scale.next(511 * MIB, 0).fileBytes()).isEqualTo(2 * MIB);
        assertThat(scale.next(1_024 * MIB, 0)).isEqualTo(scale);
        assertThat(scale.next(2_048 * MIB, 0).fileBytes()).isEqualTo(8 * MIB);
    }
}
