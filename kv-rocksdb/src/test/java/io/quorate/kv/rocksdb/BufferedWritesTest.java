package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.HeldState;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.StateDigest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** A store whose rows are spread over RocksDB, a sealed buffer and an open one. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BufferedWritesTest {

    private static final String OTHER = "other";
    private static final int KEYS = 60;

    @TempDir
    Path scratch;

    private final KvStore model = Stores.openInMemory();
    private final Random random = new Random(1);
    private RocksKvStore store;

    @BeforeEach
    void open() {
        store = Stores.open(scratch.resolve("store"), false, Map.of());
        apply(Stores.create(OTHER));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void apply(KvOperation... operations) {
        assertThat(Stores.apply(store, operations)).isEqualTo(Stores.apply(model, operations));
    }

    private static Bytes key(Random random) {
        int number = random.nextInt(KEYS);
        return Bytes.utf8(number == 0 ? "" : "k" + number / 2 + "\0".repeat(number % 2));
    }

    private void write() {
        KvOperation[] operations = new KvOperation[1 + random.nextInt(12)];
        for (int i = 0; i < operations.length; i++) {
            String family = random.nextBoolean() ? Stores.MAIN : OTHER;
            Bytes value = Bytes.utf8(Long.toString(random.nextLong()).repeat(random.nextInt(3)));
            operations[i] = random.nextInt(3) == 0
                    ? new KvOperation.Delete(family, key(random))
                    : new KvOperation.Put(family, key(random), value);
        }
        apply(operations);
    }

    /** Writes, and at times moves the rows one step towards RocksDB. */
    private void advance() {
        write();
        switch (random.nextInt(8)) {
            case 0, 1 -> store.current().buffers().seal();
            case 2 -> store.upkeep().run();
            default -> {}
        }
    }

    private void fillAllLayers() {
        write();
        store.current().buffers().seal();
        store.upkeep().run();
        write();
        store.current().buffers().seal();
        write();
    }

    @Test
    void everyReadSeesTheNewestRows() {
        for (int round = 0; round < 400; round++) {
            advance();
            long seed = round;
            assertThat(store.<List<Object>>read(view -> walk(view, seed)))
                    .isEqualTo(model.read(view -> walk(view, seed)));
            Bytes one = key(random);
            Bytes two = key(random);
            RangeQuery query = new RangeQuery(
                    OTHER,
                    one.compareTo(two) < 0 ? one : two,
                    Optional.of(one.compareTo(two) < 0 ? two : one),
                    7,
                    random.nextBoolean(),
                    false);
            assertThat(store.range(query)).isEqualTo(model.range(query));
            assertThat(store.get(OTHER, one)).isEqualTo(model.get(OTHER, one));
            assertThat(store.size(OTHER)).isEqualTo(model.size(OTHER));
            assertThat(store.digest()).isEqualTo(model.digest());
        }
    }

    /** What lookups find, and a cursor that seeks and steps in both directions. */
    private static List<Object> walk(KvView view, long seed) {
        Random moves = new Random(seed);
        List<Object> seen = new ArrayList<>();
        KvCursor cursor = view.cursor(OTHER);
        for (int i = 0; i < 60; i++) {
            Bytes key = key(moves);
            switch (moves.nextInt(cursor.isValid() ? 12 : 3)) {
                case 0 -> seen.add(cursor.seek(key));
                case 1 -> seen.add(cursor.seekBelow(Optional.of(key)));
                case 2 -> seen.add(cursor.seekBelow(Optional.empty()));
                case 3, 4, 5, 6 -> cursor.previous();
                default -> cursor.next();
            }
            seen.add(cursor.isValid() ? new KvEntry(cursor.key(), cursor.value()) : "no entry");
            seen.add(view.get(OTHER, key));
            seen.add(view.first(new KeyRange(OTHER, key, Optional.of(Bytes.utf8("k99")))));
        }
        return seen;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHeldStateStaysAsItWas(boolean isForExport) {
        for (int round = 0; round < 20; round++) {
            fillAllLayers();
            long seed = round;
            List<Object> expected = model.read(view -> walk(view, seed));
            try (HeldState held = (isForExport ? store.holdForExport() : store.hold()).orElseThrow()) {
                assertThat(store.current().buffers().hasSealed()).isEqualTo(isForExport);
                for (int i = 0; i < 10; i++) {
                    advance();
                    store.read(view -> walk(view, seed));
                    assertThat(held.<List<Object>>read(view -> walk(view, seed)))
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void aCrashLeavesTheStateOfTheStoredPosition() throws IOException {
        Map<Long, StateDigest> digests = new HashMap<>();
        digests.put(model.appliedPosition(), model.digest());
        for (int round = 0; round < 5; round++) {
            for (int i = 0; i < 20; i++) {
                advance();
                digests.put(model.appliedPosition(), model.digest());
            }
            store.current().flush();
            try (KvStore restarted = crashAndOpen("crash-" + round)) {
                assertThat(restarted.digest()).isEqualTo(digests.get(restarted.appliedPosition()));
            }
        }
    }

    private KvStore crashAndOpen(String name) {
        return Stores.open(Stores.crashed(store, scratch.resolve("store"), scratch.resolve(name)), false);
    }

    @Test
    void aSnapshotMakesTheBufferedRowsDurable() {
        fillAllLayers();
        Stores.written(store);
        try (KvStore restarted = crashAndOpen("crash")) {
            assertThat(restarted.digest()).isEqualTo(model.digest());
        }
    }

    @Test
    void aCheckpointHasTheBufferedRows() throws IOException {
        store.close();
        store = Stores.open(scratch.resolve("store"), false, Map.of("checkpoint_bytes_min", "0B"));
        fillAllLayers();
        try (StateSnapshot snapshot = store.snapshot()) {
            assertThat(store.current().buffers().state().open()).isNull();
            assertThat(snapshot.checkpoint()).isPresent();
            assertThat(DatabaseMetadata.flushedPosition(store.database())).isEqualTo(model.appliedPosition());
        }
    }

    @Test
    void aWriteThatIsNotBufferedFollowsTheBufferedOnes() {
        fillAllLayers();
        apply(Stores.put(OTHER, "k", "old"));
        apply(Stores.put(OTHER, "k", "new"), Stores.create("third"));
        fillAllLayers();
        apply(Stores.put(OTHER, "large", "old"));
        apply(Stores.put(OTHER, "large", "v".repeat(5 << 20)));
        assertThat(store.digest()).isEqualTo(model.digest());
        store.close();
        store = Stores.open(scratch.resolve("store"), false);
        assertThat(store.digest()).isEqualTo(model.digest());
    }

    @Test
    void theBacklogTakesTheBufferedRowsFirst() throws IOException {
        fillAllLayers();
        apply(Stores.put(OTHER, "k", "old"));
        KvOperation newer = Stores.put(OTHER, "k", "new");
        PendingWrite change = new PendingWrite(store.current(), count -> {});
        change.addAll(Stores.positioned(model.appliedPosition(), newer));
        store.current().defer(change);
        Stores.apply(model, newer);
        store.skipTo(model.appliedPosition());
        assertThat(store.digest()).isEqualTo(model.digest());
        store.current().writeBacklog();
        store.current().removeBacklog();
        assertThat(store.digest()).isEqualTo(model.digest());
    }

    @Test
    void rocksDbGetsOnlyTheLastRowOfAKeyAndOnlyOnceTheStoreIsIdle() throws RocksDBException {
        for (int i = 0; i < 1_000; i++) {
            apply(Stores.put(OTHER, "k" + i % 10, "v" + i));
        }
        store.resumeWrites();
        store.upkeep().run();
        assertThat(rowsInMemtable()).isZero();
        store.resumeWrites();
        store.upkeep().run();
        assertThat(rowsInMemtable()).isEqualTo(10);
    }

    @Test
    void overwritesThatFillNoMemtableAreFlushedBeforeTheyOutgrowTheBacklog() throws IOException {
        store.close();
        Settings defaults = Settings.defaults(new RocksKvStoreProvider());
        RocksTuning tuning = RocksTuning.of(defaults, false, 64 << 20, 1_024);
        store = RocksKvStore.open(scratch.resolve("store"), tuning);
        long opened = store.appliedPosition();
        String value = "v".repeat(1_000);
        for (long bytes = 0; bytes < tuning.backlogBytesMax() * 2 / 3; bytes += value.length()) {
            apply(Stores.put(OTHER, "hot", value));
            store.upkeep().run();
        }
        assertThat(DatabaseMetadata.flushedPosition(store.database())).isGreaterThan(opened);
    }

    private long rowsInMemtable() throws RocksDBException {
        return store.database().rocksDb().getLongProperty(store.handle(OTHER), "rocksdb.num-entries-active-mem-table");
    }
}
