package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RowSortTest {
    private static final byte[] LETTERS = {0, -1, 7, Byte.MAX_VALUE, Byte.MIN_VALUE};
    private static final int[] FAMILIES = {0, 1, 256, Integer.MAX_VALUE};

    /** With few letters, many keys are equal, or differ only in their trailing zeros. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, 1",
        "1, 0, 1",
        "2, 0, 1",
        "5000, 0, 1",
        "20000, 0, 2",
        "5000, 0, 5",
        "5000, 6, 5",
        "5000, 13, 2",
        "50, 200000, 2"
    })
    void givesTheLastRowOfEachKeyInOrder(int count, int prefixBytes, int letters) {
        Random random = new Random(1);
        List<Row> rows = new ArrayList<>();
        Map<Row, Row> last = new TreeMap<>(Comparator.comparingInt(Row::family).thenComparing(Row::key));
        for (int i = 0; i < count; i++) {
            byte[] key = new byte[prefixBytes + random.nextInt(17)];
            for (int at = prefixBytes; at < key.length; at++) {
                key[at] = LETTERS[random.nextInt(letters)];
            }
            Row row = new Row(
                    FAMILIES[random.nextInt(FAMILIES.length)],
                    Bytes.wrap(key),
                    i % 5 == 0 ? null : Bytes.utf8("v" + i));
            rows.add(row);
            last.put(row, row);
        }

        List<Row> sorted = new ArrayList<>();
        RowSort.forEachLast(List.copyOf(rows), sorted::add);

        assertThat(sorted).isEqualTo(List.copyOf(last.values()));
    }
}
