package io.quorate.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.KvEntry;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.BuiltinComparator;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.StringAppendOperator;
import org.rocksdb.TtlDB;

class RocksStoreTest {

    private static final InstantSource TIME = InstantSource.fixed(Instant.EPOCH);

    @TempDir
    private Path folder;

    private static Bytes key(Random random) {
        byte[] key = new byte[random.nextInt(4)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(5) - 2);
        }
        return Bytes.wrap(key);
    }

    private static void assertRanges(KeyValues data, NavigableMap<Bytes, Bytes> model, Random random) {
        List<Bytes> ends = Stream.of(key(random), key(random)).sorted().toList();
        assertThat(data.range(ends.get(0), Optional.of(ends.get(1))).toList())
                .isEqualTo(entries(model.subMap(ends.get(0), ends.get(1))));
        assertThat(data.reverseRange(ends.get(0), Optional.empty()).toList())
                .isEqualTo(entries(model.tailMap(ends.get(0), true).descendingMap()));
        assertThat(data.withPrefix(ends.get(1)).toList())
                .isEqualTo(entries(model).stream()
                        .filter(entry -> entry.key().startsWith(ends.get(1)))
                        .toList());
        assertThat(data.get(ends.get(0))).isEqualTo(Optional.ofNullable(model.get(ends.get(0))));
    }

    private static List<KvEntry> entries(Map<Bytes, Bytes> model) {
        return model.entrySet().stream()
                .map(each -> new KvEntry(each.getKey(), each.getValue()))
                .toList();
    }

    @Test
    @Seeded
    void commandsAndQueriesSeeWhatASortedMapHas(Seeds seeds) throws Exception {
        seeds.each(2, this::compareWithSortedMap);
    }

    private void compareWithSortedMap(long seed) throws Exception {
        Random random = new Random(seed);
        Path world = Files.createTempDirectory(folder, "world");
        NavigableMap<Bytes, Bytes> model = new TreeMap<>();
        NavigableMap<Bytes, Bytes> committed = model;
        RocksStore store = RocksStore.open(world.resolve("0"));
        try {
            for (int position = 1; position < 1_000; position++) {
                NavigableMap<Bytes, Bytes> changed = new TreeMap<>(model);
                change(store.beginCommand(TIME), changed, random);
                if (random.nextInt(4) == 0) {
                    store.undoCommand();
                } else {
                    store.endCommand();
                    model = changed;
                }
                if (random.nextInt(50) == 0) {
                    store.rollBack();
                    model = committed;
                } else if (random.nextInt(8) == 0) {
                    store.commit(position, Map.of(key(random), Optional.of(Bytes.EMPTY)));
                    committed = model;
                    if (random.nextInt(30) == 0) {
                        store = movedBySnapshot(store, world.resolve("" + position));
                    }
                    assertQuerySees(store, committed, random);
                }
            }
        } finally {
            store.close();
        }
        DurableFiles.deleteTree(world);
    }

    private static void change(KeyValues data, NavigableMap<Bytes, Bytes> model, Random random) {
        data.columnFamily("defaul").put(key(random), Bytes.EMPTY);
        data.columnFamily("defaulu").put(key(random), Bytes.EMPTY);
        for (int i = 0; i < 3; i++) {
            Bytes key = key(random);
            if (random.nextInt(40) == 0) {
                List<Bytes> ends = Stream.of(key, key(random)).sorted().toList();
                Map<Bytes, Bytes> range = model.subMap(ends.get(0), ends.get(1));
                assertThat(data.deleteRange(ends.get(0), Optional.of(ends.get(1))))
                        .isEqualTo(range.size());
                range.clear();
            } else if (random.nextInt(3) == 0) {
                data.delete(key);
                model.remove(key);
            } else {
                model.put(key, Bytes.utf8("" + random.nextInt()));
                data.put(key, model.get(key));
            }
        }
        assertRanges(data, model, random);
    }

    private static void assertQuerySees(RocksStore store, NavigableMap<Bytes, Bytes> model, Random random)
            throws Exception {
        store.query(view -> {
            assertRanges(view, model, random);
            return true;
        });
    }

    /** Loads a snapshot into another store, and opens that one again. */
    private static RocksStore movedBySnapshot(RocksStore source, Path target) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (source;
                StateSnapshot snapshot = source.snapshot();
                RocksStore next = RocksStore.open(target)) {
            snapshot.writeTo(out);
            next.restore(snapshot.position(), new ByteArrayInputStream(out.toByteArray()));
        }
        return RocksStore.open(target);
    }

    @Test
    void aBatchIsFullByWhatItHolds() throws IOException {
        try (RocksStore store = RocksStore.open(folder)) {
            int commands = 0;
            for (; !store.isBatchFull() && commands < 1_000; commands++) {
                store.beginCommand(TIME).put(Bytes.utf8("" + commands), Bytes.wrap(new byte[100_000]));
                store.endCommand();
            }
            assertThat(commands).isBetween(2, 100);

            store.commit(1, Map.of());
            assertThat(store.isBatchFull()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStreamSeesChangesAheadOfItWhetherOrNotTheRowsAreCommitted(boolean isCommitted) throws IOException {
        try (RocksStore store = RocksStore.open(folder)) {
            KeyValues first = store.beginCommand(TIME);
            Stream.of("a", "c", "d").map(Bytes::utf8).forEach(key -> first.put(key, key));
            store.endCommand();
            if (isCommitted) {
                store.commit(1, Map.of());
            }
            KeyValues data = store.beginCommand(TIME);
            StringBuilder seen = new StringBuilder();

            data.withPrefix(Bytes.EMPTY).forEach(entry -> {
                seen.append(entry.value().toUtf8());
                data.put(Bytes.utf8("b"), Bytes.utf8("B"));
                data.delete(Bytes.utf8("c"));
            });

            assertThat(seen).hasToString("aBd");
        }
    }

    @Test
    void aStreamEndsWithItsQuery() throws Exception {
        try (RocksStore store = RocksStore.open(folder)) {
            Stream<KvEntry> escaped = store.query(data -> data.withPrefix(Bytes.EMPTY));

            assertThatThrownBy(escaped::toList).hasMessageContaining("end with their command or query");
        }
    }

    private Path plainDatabase(ColumnFamilyOptions ofCounts) throws RocksDBException {
        Path plain = folder.resolve("plain");
        try (ofCounts;
                Options options = new Options().setCreateIfMissing(true);
                RocksDB database = RocksDB.open(options, plain.toString());
                ColumnFamilyHandle counts = database.createColumnFamily(
                        new ColumnFamilyDescriptor("n".getBytes(StandardCharsets.UTF_8), ofCounts))) {
            database.put(new byte[0], new byte[] {1});
            database.put(counts, new byte[] {1}, new byte[] {'a'});
            database.put(counts, new byte[] {2}, new byte[] {'b'});
            database.merge(counts, new byte[] {2}, new byte[] {'c'});
        }
        return plain;
    }

    private static ColumnFamilyOptions appending() {
        RocksDB.loadLibrary();
        return new ColumnFamilyOptions().setMergeOperatorName("stringappend");
    }

    @Test
    void aPlainDatabaseIsImportedWithItsColumnFamiliesAndOnlyOnce() throws Exception {
        Path plain = plainDatabase(appending());
        Path target = folder.resolve("store");
        assertThatThrownBy(() -> RocksStore.open(plain)).hasMessageContaining("importDatabase");

        RocksStore.importDatabase(plain, target);

        assertThatThrownBy(() -> RocksStore.importDatabase(plain, target)).hasMessageContaining("has data already");
        try (RocksStore store = RocksStore.open(target)) {
            assertThat(store.position()).isZero();
            KeyValues data = store.beginCommand(TIME);
            assertThat(data.get(Bytes.EMPTY)).contains(Bytes.wrap(new byte[] {1}));
            assertThat(data.columnFamily("n")
                            .withPrefix(Bytes.EMPTY)
                            .map(entry -> entry.value().toUtf8()))
                    .containsExactly("a", "b,c");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {";", " ", ", ", "\n", "::", "#", "\\", "$1", "é", "}"})
    void anImportAppendsAsTheApplicationDid(String delimiter) throws Exception {
        try (StringAppendOperator operator = appendingWith(delimiter)) {
            RocksStore.importDatabase(
                    plainDatabase(new ColumnFamilyOptions().setMergeOperator(operator)), folder.resolve("store"));
        }
        try (RocksStore store = RocksStore.open(folder.resolve("store"))) {
            assertThat(store.beginCommand(TIME).columnFamily("n").get(Bytes.wrap(new byte[] {2})))
                    .contains(Bytes.utf8("b" + delimiter + "c"));
        }
    }

    private static StringAppendOperator appendingWith(String delimiter) {
        RocksDB.loadLibrary();
        return new StringAppendOperator(delimiter);
    }

    @Test
    void whatAnImportCannotRepeatIsRefused() throws Exception {
        Path merged;
        try (StringAppendOperator unrecorded = appendingWith("")) {
            merged = plainDatabase(new ColumnFamilyOptions().setMergeOperator(unrecorded));
        }
        try (Options options = new Options().setCreateIfMissing(true)) {
            TtlDB.open(options, folder.resolve("ttl").toString()).close();
            RocksDB.open(
                            options.setWalDir(folder.resolve("logs").toString()),
                            folder.resolve("apart").toString())
                    .close();
        }
        Path target = folder.resolve("store");

        assertThatThrownBy(() -> RocksStore.importDatabase(merged, target)).hasMessageContaining("merge operator");
        assertThatThrownBy(() -> RocksStore.importDatabase(folder.resolve("ttl"), target))
                .hasMessageContaining("TtlDB");
        assertThatThrownBy(() -> RocksStore.importDatabase(folder.resolve("apart"), target))
                .hasMessageContaining("wal_dir");
    }

    @Test
    void aDatabaseWithAnotherOrderIsNotImported() throws Exception {
        Path plain = plainDatabase(appending().setComparator(BuiltinComparator.REVERSE_BYTEWISE_COMPARATOR));

        assertThatThrownBy(() -> RocksStore.importDatabase(plain, folder.resolve("store")))
                .hasMessageContaining("comparator");

        try (RocksStore store = RocksStore.open(folder.resolve("store"))) {
            assertThat(store.beginCommand(TIME).get(Bytes.EMPTY)).isEmpty();
        }
    }
}
