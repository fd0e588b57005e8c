package io.quorate.kv.state;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedOperation;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

class ExactSizeRaceTest {

    @RaceTest(
            @Planted(
                    in = ExactSize.class,
                    right = "return store.apply(operations); } finally { lock.unlock(); }",
                    wrong = "} finally { lock.unlock(); } return store.apply(operations);"))
    void aWriteDuringTheCountIsCountedOnce() {
        explore(40, () -> {
            ExactSize size = new ExactSize(storeWith("a", "1"));
            concurrently(() -> size.apply(List.of(put(2, "a", "123"), put(2, "b", "1"))), size::countMore);
            check(countAll(size) == 6, "the size is that of the present keys");
        });
    }

    @RaceTest(
            @Planted(
                    in = ExactSize.class,
                    right = "lock.lock(); try { store.restore(position, in); } finally { forget(); lock.unlock(); }",
                    wrong = "forget(); store.restore(position, in);"))
    void aRestoreDuringTheCountLeavesNothingOfTheOldState() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = storeWith("b", "1234").snapshot()) {
            snapshot.writeTo(out);
        }
        byte[] restored = out.toByteArray();
        explore(30, () -> {
            ExactSize size = new ExactSize(storeWith("a", "1"));
            concurrently(() -> size.restore(1, new ByteArrayInputStream(restored)), size::countMore);
            check(countAll(size) == 5, "the size is that of the restored keys");
        });
    }

    private static long countAll(ExactSize size) throws InterruptedException {
        while (!size.countMore()) {}
        return size.bytes();
    }

    private static KvStore storeWith(String key, String value) {
        KvStore store = new MemoryKvStoreProvider().open(null);
        store.apply(List.of(put(1, key, value)));
        return store;
    }

    private static PositionedOperation put(long position, String key, String value) {
        return new PositionedOperation(
                position, new KvOperation.Put(KvStore.DEFAULT_COLUMN_FAMILY, Bytes.utf8(key), Bytes.utf8(value)));
    }
}
