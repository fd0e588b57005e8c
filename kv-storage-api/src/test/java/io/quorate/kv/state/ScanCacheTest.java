package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScanCacheTest {

    private static final int KEYS = 400;

    /** A key without a value is deleted, but the store still passes over it. */
    private final TreeMap<Bytes, Optional<Bytes>> store = new TreeMap<>();

    private final ScanCache cache = new ScanCache(this::scan);
    private final Random random = new Random(1);
    private int passed;

    private void scan(KeyRange range, boolean reverse, Changes.Visitor visitor) {
        for (Bytes key : Overlay.inOrder(store, range, reverse).keySet()) {
            passed++;
            if (store.get(key).filter(value -> !visitor.entry(key, value)).isPresent()) {
                return;
            }
        }
    }

    private KeyRange anyRange() {
        int begin = random.nextInt(KEYS);
        return new KeyRange(
                "f",
                Layout.number(begin),
                random.nextInt(8) == 0
                        ? Optional.empty()
                        : Optional.of(Layout.number(begin + (long) random.nextInt(40))));
    }

    /** Long keys fill the cache again and again. */
    @ParameterizedTest
    @ValueSource(ints = {0, 100_000})
    void givesWhatTheStoreGivesAlsoToNestedScans(int padding) {
        for (int i = 0; i < KEYS; i++) {
            store.put(
                    Layout.number(i).concat(Bytes.wrap(new byte[padding])),
                    Optional.of(Bytes.wrap(new byte[random.nextInt(2_000)])).filter(value -> random.nextBoolean()));
        }
        for (int i = 0; i < 2_000; i++) {
            compare(anyRange(), 1 + random.nextInt(30));
        }
    }

    private void compare(KeyRange range, int limit) {
        List<String> expected = new ArrayList<>();
        boolean reverse = random.nextBoolean();
        scan(range, reverse, (key, value) -> expected.add(key + " " + value.size()) && expected.size() < limit);
        List<String> actual = new ArrayList<>();
        cache.forEach(range, reverse, row -> {
            if (random.nextInt(50) == 0) {
                compare(anyRange(), 5);
            }
            return actual.add(row.key() + " " + row.valueBytes()) && actual.size() < limit;
        });
        assertThat(actual).isEqualTo(expected);
    }

    @Test
    void longScansFillTheCacheBitByBit() {
        for (int i = 0; i < 5_000; i++) {
            store.put(Layout.number(i), Optional.of(Bytes.EMPTY));
        }
        for (int i = 0; i < 3; i++) {
            compare(KeyRange.all("f"), Integer.MAX_VALUE);
        }
        passed = 0;

        cache.forEach(KeyRange.all("f"), false, row -> true);

        assertThat(passed).isZero();
    }

    @Test
    void passesOverEachDeletedKeyOnce() {
        for (int i = 0; i < KEYS; i++) {
            store.put(Layout.number(i), i % 100 == 0 ? Optional.of(Bytes.EMPTY) : Optional.empty());
        }
        for (int i = 0; i < 2_000; i++) {
            cache.forEach(anyRange(), random.nextBoolean(), row -> random.nextBoolean());
        }

        assertThat(passed).isLessThanOrEqualTo(KEYS);
    }
}
