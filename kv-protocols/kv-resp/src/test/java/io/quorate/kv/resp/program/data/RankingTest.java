package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.KvException;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RankingTest {
    private final CountingBudget budget = new CountingBudget();

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 7, 499, 500, 1_000, Long.MAX_VALUE})
    void keepsTheFirstElementsOfAStableSort(long kept) {
        Random random = new Random(kept);
        Comparator<String> byLetter = Comparator.comparingInt(text -> text.charAt(0));
        List<String> all = IntStream.range(0, 1_000)
                .mapToObj(i -> (char) ('a' + random.nextInt(9)) + "-" + i)
                .toList();
        Ranking<String> ranking = new Ranking<>(budget, byLetter, String::length, kept);

        for (String element : all) {
            ranking.add(element);
            assertThat(ranking.size() / 2L).isLessThanOrEqualTo(kept);
        }

        assertThat(ranking.sorted())
                .isEqualTo(all.stream().sorted(byLetter).limit(kept).toList());
    }

    @Test
    void droppedElementsGiveTheirMemoryBack() {
        Ranking<Integer> few = new Ranking<>(budget, Comparator.reverseOrder(), i -> 1 << 20, 3);
        Ranking<Integer> all = new Ranking<>(budget, Comparator.reverseOrder(), i -> 1 << 20, 100);

        IntStream.range(0, 100).forEach(few::add);

        assertThat(few.sorted()).containsExactly(99, 98, 97);
        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(all::add)).isInstanceOf(KvException.class);
    }

    @Test
    void emptyElementsNeedMemoryToo() {
        new CountingBudget().checkMemory(100_000, 0);
        assertThatThrownBy(() -> new CountingBudget().checkMemory(1_000_000, 0)).isInstanceOf(KvException.class);
    }

    /** Replicas on different versions of Java must stop at the same point. */
    @Test
    void theChargeDoesNotDependOnTheComparisonsThatWereMade() {
        assertThat(steps(i -> i)).isEqualTo(steps(i -> i * 7_919 % 1_000)).isGreaterThan(10_000);
    }

    private static long steps(IntUnaryOperator element) {
        CountingBudget own = new CountingBudget();
        Ranking<Integer> ranking = new Ranking<>(own, Comparator.naturalOrder(), i -> 8, 1_000);
        IntStream.range(0, 1_000).map(element).forEach(ranking::add);
        ranking.sorted();
        return own.steps;
    }
}
