package io.quorate.bench.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AnswerTest {

    private static final Candidate A = new Candidate("a", List.of("engine = a"));
    private static final Candidate B = new Candidate("b", List.of("engine = b"));

    private final Random random = new Random(1);

    /** Ten starts, as in a default run, with 3 % of noise. */
    private Finding.Series noisy(String name, double level) {
        return new Finding.Series(
                name,
                Stream.generate(() -> level * Math.exp(0.03 * random.nextGaussian()))
                        .limit(10)
                        .toList());
    }

    private Finding finding(Aspect aspect, double left, double right) {
        return Finding.of(aspect, "a load", noisy("a", left), noisy("b", right), 0.99)
                .orElseThrow();
    }

    private static Answer answer(Finding... findings) {
        return Answer.of(List.of(A, B), List.of(findings), List.of(), List.of());
    }

    @Test
    void findsATenthAndNoDifferenceBetweenEquals() {
        assertThat(IntStream.range(0, 200)
                        .mapToObj(i -> finding(Aspect.LATENCY, 10, 10).better()))
                .containsOnlyNulls();
        assertThat(IntStream.range(0, 200)
                        .mapToObj(i -> finding(Aspect.LATENCY, 11, 10).better()))
                .doesNotContain("a")
                .filteredOn("b"::equals)
                .hasSizeGreaterThan(180);
    }

    @Test
    void saysWhatEachIsBetterAtAndGivesItsConfig() {
        Answer answer = answer(
                finding(Aspect.LATENCY, 10, 20), finding(Aspect.CAPACITY, 100, 200), finding(Aspect.BYTES, 50, 50));

        assertThat(answer.sentences()).hasSize(3);
        assertThat(answer.sentences().get(0)).matches("a is better than b at latency \\((4[89]|5[012]) % lower\\)\\.");
        assertThat(answer.sentences().get(1)).matches("b is better than a at capacity \\((9\\d|10\\d) % higher\\)\\.");
        assertThat(answer.sentences().get(2))
                .isEqualTo("No difference was seen between a and b in bytes between nodes.");
        assertThat(answer.choices())
                .containsExactly(
                        new Answer.Choice("For latency, choose a", A.config()),
                        new Answer.Choice("For capacity, choose b", B.config()));
    }

    @Test
    void saysWhenNoiseMayHideMuch() {
        Finding.Series wild = new Finding.Series("a", List.of(1.0, 5.0, 2.0));
        Finding.Series calm = new Finding.Series("b", List.of(2.0, 2.0, 2.0));

        assertThat(answer(Finding.of(Aspect.CAPACITY, "", wild, calm, 0.99).orElseThrow())
                        .sentences())
                .contains("The runs vary too much to rule out a large difference in capacity.");
    }

    @Test
    void aFailOverThatEndsBeatsOneThatDoesNot() {
        Answer answer = answer(finding(Aspect.PAUSE, Double.POSITIVE_INFINITY, 900));

        assertThat(answer.sentences()).containsExactly("b is better than a at fail-over pause (only it writes again).");
    }

    @Test
    void failOversThatSometimesHaveNoEndAreNeitherAWinNorAlike() {
        Finding.Series once = new Finding.Series("a", List.of(1.0, Double.POSITIVE_INFINITY, 1.0));
        Finding.Series never = new Finding.Series("b", List.of(9.0, 9.0, 9.0));

        Answer answer = answer(
                finding(Aspect.PAUSE, 5, 5),
                Finding.of(Aspect.PAUSE, "a failure", once, never, 0.99).orElseThrow());

        assertThat(answer.sentences())
                .containsExactly("After a failure, a did not write again in 1 of 3 runs, and b in 0.");
    }

    @Test
    void recommendsNothingAfterAFailureAndNothingUnfit() {
        List<Finding> findings = List.of(finding(Aspect.LATENCY, 10, 20));

        assertThat(Answer.of(List.of(A, B), findings, List.of("b broke."), List.of())
                        .choices())
                .isEmpty();
        assertThat(Answer.of(List.of(new Candidate("a", List.of()), B), findings, List.of(), List.of())
                        .choices())
                .isEmpty();
    }

    @Test
    void aFigureThatWasNotMeasuredIsNoFinding() {
        assertThat(Finding.of(Aspect.BYTES, "", noisy("a", 0), noisy("b", 1), 0.99))
                .isEmpty();
    }
}
