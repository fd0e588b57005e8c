package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.RangeQuery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/** What was deleted in masses is soon no longer in the way of reads. */
@Timeout(60)
class DeletedKeysTest {

    private static final int KEYS = 20_000;

    @TempDir
    private Path scratch;

    @Test
    void readAfterAMassDeleteAndARestartPassesOverLittle() throws InterruptedException {
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            apply(store, i -> Stores.put(Stores.MAIN, "k" + i, "value"));
        }
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            apply(store, i -> new KvOperation.Delete(Stores.MAIN, Bytes.utf8("k" + i)));
        }
        try (RocksKvStore store = Stores.open(scratch.resolve("store"), false, Map.of())) {
            RocksDB db = store.database().rocksDb();
            db.setPerfLevel(PerfLevel.ENABLE_COUNT);
            while (passedOver(store, db) > KEYS / 10) {
                TimeUnit.MILLISECONDS.sleep(20);
            }
            db.setPerfLevel(PerfLevel.DISABLE);
        }
    }

    private static long passedOver(RocksKvStore store, RocksDB db) {
        db.getPerfContext().reset();
        RangeQuery all = new RangeQuery(Stores.MAIN, Bytes.EMPTY, Optional.empty(), 10, false, false);
        assertThat(store.range(all).entries()).isEmpty();
        return db.getPerfContext().getInternalDeleteSkippedCount();
    }

    private static void apply(RocksKvStore store, IntFunction<KvOperation> operation) {
        List<PositionedOperation> operations = new ArrayList<>();
        long position = store.appliedPosition();
        for (int i = 0; i < KEYS; i++) {
            operations.add(new PositionedOperation(++position, operation.apply(i)));
        }
        store.apply(operations);
    }
}
