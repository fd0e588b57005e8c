package io.quorate.kv.rocksdb;

import static io.quorate.kv.rocksdb.Stores.MAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowCacheTest {

    private static final long BYTES_MAX = 2 << 20;

    private record Key(int family, Bytes key) {}

    /** What a reader sees: all writes up to its position, and perhaps the next one. */
    private record View(long position, Map<Key, Bytes> values) {}

    private final RowCache cache = new RowCache(BYTES_MAX);
    private int loads;

    private Optional<Bytes> read(View view, Key key) throws IOException {
        Optional<Bytes> stored = Optional.ofNullable(view.values().get(key));
        Optional<Bytes> found = cache.get(key.family(), key.key(), view.position(), () -> {
            loads++;
            return stored.map(Bytes::toByteArray).orElse(null);
        });
        assertThat(found).isEqualTo(stored);
        return found;
    }

    private View write(View before, List<Row> rows) {
        cache.beginWrite(rows, before.position() + 1);
        cache.endWrite(rows);
        return new View(before.position() + 1, after(before, rows));
    }

    private static Map<Key, Bytes> after(View before, List<Row> rows) {
        Map<Key, Bytes> values = new HashMap<>(before.values());
        rows.forEach(row -> values.put(new Key(row.family(), row.key()), row.value()));
        return values;
    }

    private static Key key(int number) {
        return new Key(1 + number % 2, Bytes.utf8("key" + number / 2));
    }

    private static Row row(Key key, Bytes value) {
        return new Row(key.family(), key.key(), value);
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 300, 3_000})
    void readersOfEveryAgeGetTheirOwnStateInEachPhaseOfAWrite(int keys) throws IOException {
        Random random = new Random(keys);
        List<View> views = new ArrayList<>(List.of(new View(0, Map.of())));
        View present = views.get(0);
        for (int round = 0; round < 600; round++) {
            List<Row> rows = new ArrayList<>();
            for (int i = random.nextInt(20); i >= 0; i--) {
                rows.add(row(key(random.nextInt(keys)), randomValue(random)));
            }
            cache.beginWrite(rows, present.position() + 1);
            readSome(random, views, keys);
            boolean fails = random.nextInt(10) == 0;
            if (!fails) {
                Map<Key, Bytes> written = after(present, rows);
                views.add(new View(present.position(), written));
                readSome(random, views, keys);
                cache.endWrite(rows);
                present = new View(present.position() + 1, written);
                views.add(present);
            }
            readSome(random, views, keys);
            assertThat(cache.heapBytes()).isLessThanOrEqualTo(BYTES_MAX);
        }
    }

    /** A deletion, or a value that is empty, small, near the limit of a row, or beyond it. */
    private static Bytes randomValue(Random random) {
        int size = List.of(-1, 0, 8, 9, 200, 4_075, 5_000).get(random.nextInt(7));
        if (size < 0) {
            return null;
        }
        byte[] value = new byte[size > 1_000 ? size + random.nextInt(12) : size];
        random.nextBytes(value);
        return Bytes.wrap(value);
    }

    private void readSome(Random random, List<View> views, int keys) throws IOException {
        for (int i = 0; i < 30; i++) {
            int age = random.nextInt(Math.min(views.size(), 6));
            read(views.get(views.size() - 1 - age), key(random.nextInt(keys)));
        }
    }

    @Test
    void aKeyIsLoadedOnceWhetherItIsMissingWrittenOrDeleted() throws IOException {
        Key key = key(1);
        View view = new View(0, Map.of());
        read(view, key);
        for (String value : List.of("short", "much longer than before", "tiny")) {
            view = write(view, List.of(row(key, Bytes.utf8(value))));
            assertThat(read(view, key)).contains(Bytes.utf8(value));
        }
        view = write(view, List.of(row(key, null)));

        assertThat(read(view, key)).isEmpty();
        assertThat(loads).isEqualTo(1);
    }

    @Test
    void writesOfKeysThatNobodyReadsTakeNoMemory() {
        long empty = cache.heapBytes();
        for (int i = 0; i < 1_000; i++) {
            write(new View(i, Map.of()), List.of(row(key(i), Bytes.utf8("value"))));
        }
        assertThat(cache.heapBytes()).isEqualTo(empty);
    }

    @Test
    void aKeyInUseOutlivesAScanOfManyOthers() throws IOException {
        View view = new View(0, Map.of());
        int others = 200_000;
        for (int i = 1; i <= others; i++) {
            read(view, key(i));
            if (i % 1_000 == 1) {
                read(view, key(0));
            }
        }
        assertThat(loads).isEqualTo(others + 1);
        assertThat(cache.heapBytes()).isLessThanOrEqualTo(BYTES_MAX);
    }

    @Test
    void keysWithOneHashKeepTheirOwnValues() throws IOException {
        Key one = new Key(1, endingWithItsChecksum("one"));
        Key other = new Key(1, endingWithItsChecksum("other"));
        View view = new View(0, Map.of(one, Bytes.utf8("1"), other, Bytes.utf8("2")));
        read(view, one);
        read(view, other);
        view = write(view, List.of(row(one, Bytes.utf8("3"))));

        assertThat(read(view, other)).contains(Bytes.utf8("2"));
        assertThat(read(view, one)).contains(Bytes.utf8("3"));
        assertThat(loads).as("each read has replaced the other key").isEqualTo(4);
    }

    /** All such keys have the same CRC. */
    private static Bytes endingWithItsChecksum(String text) {
        CRC32C checksum = new CRC32C();
        Bytes.utf8(text).update(checksum);
        ByteBuffer end = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        return Bytes.utf8(text)
                .concat(Bytes.wrap(end.putInt((int) checksum.getValue()).array()));
    }

    @Test
    void aViewOfTheStoreNeitherSeesNorHidesALaterWrite(@TempDir Path directory) {
        try (RocksKvStore store = Stores.open(directory, false)) {
            Stores.apply(store, Stores.put(MAIN, "cached", "old"), Stores.put(MAIN, "not", "old"));
            assertThat(Stores.get(store, MAIN, "cached")).contains("old");

            List<Optional<Bytes>> seen = store.read(view -> {
                Stores.apply(store, Stores.put(MAIN, "cached", "new"), Stores.put(MAIN, "not", "new"));
                return List.of(view.get(MAIN, Bytes.utf8("cached")), view.get(MAIN, Bytes.utf8("not")));
            });

            assertThat(seen).containsOnly(Optional.of(Bytes.utf8("old")));
            assertThat(Stores.get(store, MAIN, "cached")).contains("new");
            assertThat(Stores.get(store, MAIN, "not")).contains("new");
        }
    }

    @Test
    void aColumnFamilyThatIsCreatedAgainHasNoneOfTheCachedKeys(@TempDir Path directory) {
        try (RocksKvStore store = Stores.open(directory, false)) {
            Stores.apply(store, Stores.create("a"), Stores.put("a", "key", "value"));
            assertThat(Stores.get(store, "a", "key")).contains("value");

            Stores.apply(store, Stores.drop("a"), Stores.create("a"));

            assertThat(Stores.get(store, "a", "key")).isEmpty();
        }
    }

    @Test
    void aFullTableKeepsNoOldValueOfARowThatItRefuses() {
        for (int valueBytes : List.of(1, 1_000)) {
            RowTable table = new RowTable(64 << 10);
            int hash = 0;
            while (table.put(hash, row(key(hash), Bytes.wrap(new byte[valueBytes])))) {
                hash++;
            }
            assertThat(table.contains(0)).isTrue();

            assertThat(table.put(0, row(key(0), Bytes.wrap(new byte[4_000])))).isFalse();

            assertThat(table.get(0)).isNull();
        }
    }
}
