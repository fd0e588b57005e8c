package io.quorate.kv.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.RangeQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyRangesTest {

    private static final int KEYS = 12;

    private static Bytes key(int number) {
        return number == 0 ? Bytes.EMPTY : Bytes.wrap(new byte[] {(byte) (number * 20)});
    }

    /** The number {@link #KEYS} stands for no end. */
    private static Optional<Bytes> end(int number) {
        return number == KEYS ? Optional.empty() : Optional.of(key(number));
    }

    @Test
    void unionsAgreeWithASetOfKeys() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            boolean[] model = new boolean[KEYS];
            List<KeyRanges> parts = new ArrayList<>();
            for (int added = random.nextInt(4); added > 0; added--) {
                int begin = random.nextInt(KEYS);
                int end = begin + 1 + random.nextInt(KEYS - begin);
                Arrays.fill(model, begin, end, true);
                parts.add(KeyRanges.of(key(begin), end(end)));
            }
            KeyRanges ranges = KeyRanges.unionOf(parts);
            for (int begin = 0; begin < KEYS; begin++) {
                assertThat(ranges.contains(key(begin))).isEqualTo(model[begin]);
                for (int end = begin + 1; end <= KEYS; end++) {
                    assertThat(ranges.covers(key(begin), end(end)))
                            .as("%s from %d to %d", ranges, begin, end)
                            .isEqualTo(IntStream.range(begin, end).allMatch(each -> model[each]));
                }
            }
            assertThat(ranges.isAll()).isEqualTo(IntStream.range(0, KEYS).allMatch(each -> model[each]));
        }
    }

    @Test
    void prefixCoversLongerOnesAndNoShorter() {
        KeyRanges shop = KeyRanges.of(Bytes.utf8("shop/"), RangeQuery.afterPrefix(Bytes.utf8("shop/")));
        assertThat(shop.coversPrefix(Bytes.utf8("shop/"))).isTrue();
        assertThat(shop.coversPrefix(Bytes.utf8("shop/a"))).isTrue();
        assertThat(shop.coversPrefix(Bytes.utf8("shop"))).isFalse();
        assertThat(shop.contains(Bytes.utf8("shop0"))).isFalse();
    }
}
