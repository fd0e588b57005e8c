package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeysTest {

    private static int[] uses(Keys.Distribution distribution) {
        Keys keys = new Keys(1_000, distribution);
        Random random = new Random(1);
        int[] uses = new int[1_000];
        for (int i = 0; i < 200_000; i++) {
            uses[keys.next(128, random)]++;
        }
        return uses;
    }

    @Test
    void uniformKeysAreUsedAboutEqually() {
        assertThat(Arrays.stream(uses(Keys.Distribution.UNIFORM))).allMatch(count -> count > 130 && count < 270);
    }

    @Test
    void aTenthOfZipfianKeysTakesTwoThirdsAndAllAreUsed() {
        int[] uses = uses(Keys.Distribution.ZIPFIAN);

        assertThat(Arrays.stream(uses, 0, 100).sum()).isBetween(125_000, 140_000);
        assertThat(uses).doesNotContain(0);
    }

    @Test
    void largeValuesGetFewerKeysUnlessTheirNumberIsGiven() {
        assertThat(Keys.DEFAULT.countFor(1_024)).isEqualTo(200_000);
        assertThat(Keys.DEFAULT.countFor(1 << 20)).isEqualTo(256);
        assertThat(new Keys(5_000, Keys.Distribution.UNIFORM).countFor(1 << 20)).isEqualTo(5_000);
        assertThatThrownBy(() -> new Keys(-1, Keys.Distribution.UNIFORM)).hasMessageStartingWith("--keys -1");
    }
}
