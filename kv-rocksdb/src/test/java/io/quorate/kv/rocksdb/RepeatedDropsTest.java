package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.HeldState;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.StateDigest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;

/** Column families that are dropped and created again and again, as a Redis flush does. */
@Timeout(120)
@Tag("slow")
final class RepeatedDropsTest {

    private static final int LARGE = SmallFamily.ENTRIES_MAX + 1;

    @TempDir
    Path scratch;

    private RocksKvStore open(boolean logged) {
        return Stores.open(scratch.resolve("store"), logged, Map.of());
    }

    private static KvOperation[] puts(String family, String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Stores.put(family, prefix + i, "value of " + prefix))
                .toArray(KvOperation[]::new);
    }

    private static void fillAndDrop(KvStore store, String prefix, int keys) {
        Stores.apply(store, Stores.create("b"));
        Stores.apply(store, puts("b", prefix, keys));
        Stores.apply(store, Stores.drop("b"));
    }

    @Test
    void aSmallFamilyIsUsedAgain() {
        try (RocksKvStore store = open(false)) {
            for (int round = 0; round < 100; round++) {
                fillAndDrop(store, "round " + round, 2);
            }

            assertThat(Collections.max(store.database().handles().keySet())).isEqualTo(2);
        }
    }

    @Test
    void scansPassOverFewKeysOfEarlierRounds() {
        try (RocksKvStore store = open(false)) {
            for (int round = 0; round < 200; round++) {
                fillAndDrop(store, "round " + round, 50);
            }
            Stores.apply(store, Stores.create("b"));
            RocksDB db = store.database().rocksDb();
            db.setPerfLevel(PerfLevel.ENABLE_COUNT);
            db.getPerfContext().reset();

            RangeQuery all = new RangeQuery("b", Bytes.EMPTY, Optional.empty(), 10, false, false);
            assertThat(store.range(all).entries()).isEmpty();

            long skipped = db.getPerfContext().getInternalDeleteSkippedCount();
            db.setPerfLevel(PerfLevel.DISABLE);
            assertThat(skipped).isLessThanOrEqualTo(SmallFamily.ENTRIES_MAX);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeFamiliesAndTheirLogDoNotPileUp(boolean logged) throws IOException {
        try (RocksKvStore store = open(logged)) {
            for (int round = 0; round < 5 * StoreUpkeep.DROPPED_MAX; round++) {
                fillAndDrop(store, "k", LARGE);
                store.upkeep().run();

                assertThat(store.database().handles()).hasSizeLessThan(3 * StoreUpkeep.DROPPED_MAX);
            }
            long logBytes = 0;
            for (Path log : Stores.files(store.database().directory(), ".log")) {
                logBytes += Files.size(log);
            }
            assertThat(logBytes).isLessThan(StoreUpkeep.DROPPED_MAX * LARGE * 30L);
        }
    }

    @Test
    void aViewReadsAFamilyThatIsReusedAndThenDroppedUnderAnotherName() {
        try (RocksKvStore store = open(false)) {
            Stores.apply(store, Stores.create("b"), Stores.put("b", "k", "old"));
            try (HeldState held = store.hold().orElseThrow()) {
                Stores.apply(store, Stores.drop("b"), Stores.create("c"));
                Stores.apply(store, puts("c", "k", LARGE));
                Stores.apply(store, Stores.drop("c"));
                Stores.written(store);

                assertThat(store.database().handles()).containsKey(2);
                Optional<Bytes> value = held.read(view -> view.get("b", Bytes.utf8("k")));
                assertThat(value).contains(Bytes.utf8("old"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void contentsAreThoseOfAStoreInMemoryAlsoAfterACrash(boolean logged) {
        Random random = new Random(1);
        KvStore model = Stores.openInMemory();
        Map<Long, StateDigest> digests = new HashMap<>(Map.of(0L, model.digest()));
        try (RocksKvStore store = open(logged)) {
            for (int batch = 1; batch <= 300; batch++) {
                KvOperation[] operations = randomOperations(random);
                assertThat(Stores.apply(store, operations)).isEqualTo(Stores.apply(model, operations));
                digests.put(model.appliedPosition(), model.digest());
                assertThat(store.digest()).isEqualTo(model.digest());
                for (String family : model.columnFamilies()) {
                    assertThat(Stores.get(store, family, "k0")).isEqualTo(Stores.get(model, family, "k0"));
                }
                if (batch % 25 == 20) {
                    Stores.written(store);
                } else if (batch % 50 == 0) {
                    Path copy = scratch.resolve("crash-" + batch);
                    Stores.crashed(store, scratch.resolve("store"), copy);
                    try (KvStore survivor = Stores.open(copy, logged)) {
                        assertThat(survivor.digest()).isEqualTo(digests.get(survivor.appliedPosition()));
                    }
                }
            }
        }
    }

    private static KvOperation[] randomOperations(Random random) {
        List<KvOperation> operations = new ArrayList<>();
        for (int i = random.nextInt(6); i >= 0; i--) {
            String family = "f" + random.nextInt(3);
            int keys = random.nextInt(15) == 0 ? LARGE : 1 + random.nextInt(20);
            switch (random.nextInt(4)) {
                case 0 -> operations.add(Stores.drop(family));
                case 1 -> operations.add(Stores.create(family));
                default -> Collections.addAll(operations, puts(family, "k", keys));
            }
        }
        return operations.toArray(KvOperation[]::new);
    }
}
