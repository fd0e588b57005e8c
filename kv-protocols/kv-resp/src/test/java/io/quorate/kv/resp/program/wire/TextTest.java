package io.quorate.kv.resp.program.wire;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextTest {

    @ParameterizedTest
    @ValueSource(longs = {0, 9, 10, -1, -10, 1_234_567_890_123L, Long.MAX_VALUE, Long.MIN_VALUE})
    void readsAndWritesIntegersAsJavaDoes(long number) {
        assertThat(Text.integer(Text.bytes(Long.toString(number)))).hasValue(number);
        assertThat(Text.of(new Reply(false).integer(number).bytes())).isEqualTo(":" + number + "\r\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "-0",
                "00",
                "01",
                "-01",
                "+1",
                " 1",
                "1 ",
                "--1",
                "1/",
                "1:",
                "9223372036854775808",
                "-9223372036854775809",
                "18446744073709551617"
            })
    void refusesOtherIntegers(String text) {
        assertThat(Text.integer(Text.bytes(text))).isEmpty();
    }
}
