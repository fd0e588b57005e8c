package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyVersionsTest {

    private final KeyVersions table = new KeyVersions(7);

    private static Bytes key(int number) {
        return Bytes.utf8(number == 0 ? "" : "k".repeat(number % 97 == 0 ? 900 : 1) + number);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 60, 2_000})
    void behavesAsAMapWhileItGrowsAndShrinks(int keys) {
        SplittableRandom random = new SplittableRandom(keys);
        Map<Bytes, Long> model = new HashMap<>();
        for (long version = 1; version <= 50_000; version++) {
            Bytes key = key(random.nextInt(keys));
            long known = model.getOrDefault(key, KeyVersions.NEVER);
            assertThat(table.get(key)).isEqualTo(known);
            boolean grows = version / 10_000 % 2 == 0;
            if (random.nextInt(100) < (grows ? 70 : 2)) {
                table.put(key, version);
                model.put(key, version);
            } else {
                assertThat(table.remove(key, version)).isFalse();
                assertThat(table.remove(key, known)).isEqualTo(model.remove(key, known));
            }
        }
        Map<Bytes, Long> all = new HashMap<>();
        table.forEach(all::put);
        assertThat(all).isEqualTo(model).hasSize(table.size());
    }

    /** As in a bulk load, where old keys leave as fast as new ones come. */
    @Test
    void movingWindowOfKeysKeepsItsArrays() {
        int window = 1_000;
        Set<Long> heldBytes = new HashSet<>();
        for (int i = 10_000; i < 60_000; i++) {
            table.put(key(i), i);
            if (i >= 10_000 + window) {
                assertThat(table.remove(key(i - window), i - window)).isTrue();
            }
            if (i >= 20_000) {
                heldBytes.add(table.heldBytes());
            }
        }
        assertThat(table.size()).isEqualTo(window);
        assertThat(heldBytes).hasSize(1);
    }

    /** So many keys that some have the same hash. */
    @Test
    void keepsManyKeysApartAndReturnsTheirMemory() {
        int keys = 300_000;
        IntStream.range(0, keys).forEach(i -> table.put(key(i), i + 1L));
        assertThat(table.size()).isEqualTo(keys);

        assertThat(IntStream.range(0, keys).allMatch(i -> table.remove(key(i), i + 1L))).isTrue();
        assertThat(table.heldBytes()).isLessThan(4_096);
    }
}
