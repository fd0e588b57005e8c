package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreeBuilderTest {
    private final TestProgram program = new TestProgram();
    private final CountingBudget budget = new CountingBudget();

    @ParameterizedTest
    @CsvSource({"0, 1, 1", "1, 1, 5000", "5000, 1, 0", "500, 700, 10", "300, 1, 1500"})
    void buildsATreeThatFindsEachKeyAndLeavesNoPageWhenEmptied(int size, int prefixBytes, int valueBytes) {
        Bytes value = Bytes.wrap(new byte[valueBytes]);
        List<Bytes> keys = IntStream.range(0, size)
                .mapToObj(i -> Bytes.utf8("k".repeat(prefixBytes) + (100_000 + i)))
                .toList();
        program.call(context -> {
            PageCache cache = new PageCache(new PageStore(context), budget, true);
            TreeBuilder builder = new TreeBuilder(new Tree(cache));
            keys.forEach(key -> builder.add(key, value));
            Tree tree = builder.flush();
            cache.writeBack();

            assertThat(tree.size()).isEqualTo(size);
            assertThat(keys.stream().map(tree::rank).toList())
                    .isEqualTo(LongStream.range(0, size).boxed().toList());
            List<Bytes> shuffled = new ArrayList<>(keys);
            Collections.shuffle(shuffled, new Random(1));
            assertThat(shuffled.stream().map(tree::remove).toList()).isEqualTo(Collections.nCopies(size, value));
            cache.writeBack();
        });

        assertThat(program.rows("p")).isZero();
    }

    @Test
    void costsAFractionOfSingleInsertions() {
        Bytes value = Bytes.utf8("element");
        program.call(context -> {
            PageCache cache = new PageCache(new PageStore(context), budget, true);
            TreeBuilder builder = new TreeBuilder(new Tree(cache));
            for (int i = 0; i < 5_000; i++) {
                builder.add(Bytes.EMPTY, value);
            }
            builder.flush();
            long built = budget.steps;

            Tree tree = new Tree(cache);
            for (int i = 0; i < 5_000; i++) {
                tree.insert(i, value);
            }
            assertThat(built).isPositive().isLessThan((budget.steps - built) / 4);
        });
    }
}
