package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedOperation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FamilySizesTest {

    @TempDir
    private Path scratch;

    @Test
    void fewKeysAreCountedHoweverOftenTheyWereWritten() {
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            write(store, 20_000, 1_000);
            assertThat(store.size(Stores.MAIN).keys()).isEqualTo(1_000);
            write(store, 1_500, 1_500);
            assertThat(store.size(Stores.MAIN).keys()).isEqualTo(1_500);
        }
    }

    @Test
    void theBytesOfFewKeysAreThoseOfTheirNamesAndValues() {
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            write(store, 500, 10);
            assertThat(store.size(Stores.MAIN).bytes()).isEqualTo(10L * ("k0".length() + 1));
        }
    }

    @Test
    void keysBehindManyDeletedOnesAreEstimated() {
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            int deleted = 120_000;
            write(store, deleted + 1, deleted + 1);
            List<PositionedOperation> deletions = new ArrayList<>();
            long position = store.appliedPosition();
            for (int i = 0; i < deleted; i++) {
                Bytes key = Bytes.utf8("k" + i);
                deletions.add(new PositionedOperation(++position, new KvOperation.Delete(Stores.MAIN, key)));
            }
            store.apply(deletions);
            assertThat(store.size(Stores.MAIN).keys()).isBetween(0L, 2L * deleted);
        }
    }

    private static void write(RocksKvStore store, int times, int keys) {
        List<PositionedOperation> puts = new ArrayList<>();
        long position = store.appliedPosition();
        for (int i = 0; i < times; i++) {
            puts.add(new PositionedOperation(++position, Stores.put(Stores.MAIN, "k" + i % keys, "v")));
        }
        store.apply(puts);
    }
}
