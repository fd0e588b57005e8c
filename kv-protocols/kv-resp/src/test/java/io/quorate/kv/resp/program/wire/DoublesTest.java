package io.quorate.kv.resp.program.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DoublesTest {

    /** The expected texts are those of C's printf. */
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "-0, -0",
        "+3., 3",
        ".5, 0.5",
        "0.1, 0.10000000000000001",
        "-1.5E3, -1500",
        "1e16, 10000000000000000",
        "1e17, 1e+17",
        "123456789012345678, 1.2345678901234568e+17",
        "9007199254740993, 9007199254740992",
        "9007199254740995, 9007199254740996",
        "9999999999999999999, 1e+19",
        "0.0001, 0.0001",
        "0.00001, 1.0000000000000001e-05",
        "1e23, 9.9999999999999992e+22",
        "5e-324, 4.9406564584124654e-324",
        "1.7976931348623157e308, 1.7976931348623157e+308",
        "0x10, 16",
        "-0X.8p-1, -0.25",
        "0e99999999999, 0",
        "INF, inf",
        "-Infinity, -inf"
    })
    void parsesAndFormatsAsC(String text, String formatted) {
        assertThat(Doubles.format(Doubles.parse(Text.bytes(text)).orElseThrow()))
                .isEqualTo(formatted);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "1 ", ".", "-", "1e", "1f", "1d", "0x", "0x1p", "nan", "infinit"})
    void refusesWhatIsNoNumber(String text) {
        assertThat(Doubles.parse(Text.bytes(text))).isEmpty();
        assertThat(Doubles.parseLeniently(Text.bytes(text))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "' 2', 2", "1e400, Infinity", "1e-400, 0", "0xap-2000, 0"})
    void acceptsMoreInABound(String text, double value) {
        assertThat(Doubles.parse(Text.bytes(text))).isEmpty();
        assertThat(Doubles.parseLeniently(Text.bytes(text))).hasValue(value);
    }

    @Test
    void everyDoubleSurvivesItsText() {
        new Random(1)
                .longs(5_000)
                .mapToDouble(Double::longBitsToDouble)
                .filter(value -> !Double.isNaN(value))
                .forEach(value -> assertThat(Doubles.parse(Text.bytes(Doubles.format(value))))
                        .hasValue(value));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "0.0001, 1", "1.5, 1500", "0x1p1, 2000"})
    void aPositiveTimeoutNeverBecomesEndless(String seconds, long millis) {
        assertThat(new Request(List.of(Text.bytes(seconds))).timeoutFromSeconds(0))
                .isEqualTo(millis);
    }

    @ParameterizedTest
    @CsvSource({"false, *3 $3 1.5 :1 $2 12", "true, '>3 ,1.5 #t (12'"})
    void repliesUseTheTypesOfTheirProtocol(boolean resp3, String expected) {
        Reply reply = new Reply(resp3).push(3).real(1.5).bool(true).bigNumber("12");
        assertThat(Text.of(reply.bytes()).replace("\r\n", " ").strip()).isEqualTo(expected);
    }
}
