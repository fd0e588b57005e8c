package io.quorate.kv.resp.program.sort;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(SortCommandsTest.class, "transcript.txt");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final ProgramClient program = new ProgramClient(frontEnd.node);

    @Test
    void answersAsRedis() {
        TRANSCRIPT.check(frontEnd.connect());
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(frontEnd.node);
    }

    @Test
    void comparesUnsignedBytes() {
        program.ask("rpush", "l", "\u00e4", "b", "B", "a");
        assertThat(program.strings("sort", "l", "alpha")).containsExactly("B", "a", "b", "\u00e4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e999", "1e-999", "4e-324", "nan", "1 "})
    void refusesAWeightThatIsNoDouble(String weight) {
        program.ask("rpush", "l", 0, " 0", "", "inf");
        assertThat(program.ask("sort", "l")).startsWith("*4");
        program.ask("rpush", "l", weight);
        assertThat(program.ask("sort", "l")).contains("can't be converted into double");
    }

    @Test
    void limitSelectsFromTheWholeOrder() {
        program.fill("rpush", "l", 5_000, i -> Stream.of(i * 7_919 % 5_000));
        assertThat(program.strings("sort", "l", "desc", "limit", 10, 3)).containsExactly("4989", "4988", "4987");
        assertThat(program.ask("sort", "l", "get", "#", "get", "none", "store", "l"))
                .isEqualTo(":10000");
        assertThat(program.strings("lrange", "l", -4, -1)).containsExactly("4998", "", "4999", "");
    }

    @Test
    void holdsOnlyTheElementsUpToItsLimit() {
        String large = "x".repeat(1_000_000);
        for (int i = 10; i < 70; i++) {
            program.ask("rpush", "l", i + large);
        }
        assertThat(program.ask("sort_ro", "l", "alpha", "get", "none")).contains("bytes of memory");
        assertThat(program.ask("sort_ro", "l", "alpha", "desc", "limit", 1, 1)).startsWith("*1 $1000002 68x");
    }
}
