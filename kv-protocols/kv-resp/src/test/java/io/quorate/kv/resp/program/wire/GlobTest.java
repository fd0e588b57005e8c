package io.quorate.kv.resp.program.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobTest {

    @ParameterizedTest
    @CsvSource({
        "*, '', true",
        "a?c, abc, true",
        "a?c, ac, false",
        "*ab, aab, true",
        "*ab, aba, false",
        "[c-a]x, bx, true",
        "[^a-c], b, false",
        "a\\*, a*, true",
        "a\\*, ab, false",
        "[\\]], ], true",
        "[ab, b, true"
    })
    void matches(String pattern, String text, boolean expected) {
        assertThat(new Glob(Text.bytes(pattern), steps -> {}).matches(Text.bytes(text)))
                .isEqualTo(expected);
    }

    @Test
    void manyStarsTakeFewSteps() {
        LongAdder steps = new LongAdder();
        assertThat(new Glob(Text.bytes("a*".repeat(50) + "b"), steps::add).matches(Text.bytes("a".repeat(200))))
                .isFalse();
        assertThat(steps.sum()).isBetween(200L, 101L * 200);
    }
}
