package io.quorate.kv.resp.program.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.DecodingClient;
import io.quorate.kv.resp.program.wire.Text;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SketchTest {
    /** The standard error of 16,384 registers is 1.04 / 128. */
    private static final double ERROR = 1.04 / 128;

    private final Random random = new Random(1);

    @Test
    void theEstimateStaysWithinThreeStandardErrorsAtEverySize() {
        Registers registers = new Registers();
        assertThat(registers.estimate()).isZero();
        int checked = 1;
        for (int count = 1; count <= 500_000; count++) {
            registers.add(Text.bytes("visitor:" + count));
            if (count == checked) {
                assertThat((double) registers.estimate()).isCloseTo(count, within(3 * ERROR * count));
                checked += 1 + checked / 3;
            }
        }
    }

    @Test
    void theEstimateHasNoBiasWhereLinearCountingWouldHandOver() {
        int runs = 16;
        int count = 42_000;
        double sum = 0;
        for (int run = 0; run < runs; run++) {
            Registers registers = new Registers();
            for (int i = 0; i < count; i++) {
                registers.add(Text.bytes(run + ":" + i));
            }
            sum += (double) registers.estimate() / count;
        }
        assertThat(sum / runs).isCloseTo(1, within(3 * ERROR / Math.sqrt(runs)));
    }

    /** Draws each register from its distribution, since nobody can add so many elements. */
    @ParameterizedTest
    @ValueSource(doubles = {1e8, 1e10, 1e14, 5e18})
    void estimatesCountsBeyond32Bits(double count) {
        Registers registers = new Registers();
        for (int i = 0; i < Registers.COUNT; i++) {
            double rank = Math.log(count / Registers.COUNT / -Math.log(random.nextDouble())) / Math.log(2);
            registers.raise(i, (int) Math.min(51, Math.ceil(rank)));
        }
        assertThat(registers.estimate() / count).isCloseTo(1, within(3 * ERROR));
    }

    @ParameterizedTest
    @CsvSource({"1, 32, false", "300, 32, false", "300, 51, true", "5000, 3, true"})
    void bothEncodingsKeepEveryRegister(int runs, int valueMax, boolean mustBeDense) {
        Registers registers = new Registers();
        registers.raise(Registers.COUNT - 1, valueMax);
        for (int run = 0; run < runs; run++) {
            int value = 1 + random.nextInt(valueMax);
            int first = random.nextInt(Registers.COUNT - 9);
            IntStream.rangeClosed(first, first + random.nextInt(9)).forEach(i -> registers.raise(i, value));
        }
        for (boolean mayBeSparse : List.of(true, false)) {
            Sketch sketch = Sketch.of(Sketch.EMPTY.with(registers, mayBeSparse));
            Registers read = new Registers();
            sketch.mergeInto(read);

            assertThat(values(read)).isEqualTo(values(registers));
            assertThat(sketch.isDense()).isEqualTo(mustBeDense || !mayBeSparse);
            assertThat(sketch.cachedCount()).isNegative();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 1, 807ffe", "64, 4, 32, 3fff7fbb", "65, 5, 2, 404087847fb9", "16383, 1, 3, 7ffe88"})
    void writesTheRunsOfTheSparseEncoding(int first, int length, int value, String runs) {
        Registers registers = new Registers();
        IntStream.range(first, first + length).forEach(i -> registers.raise(i, value));

        Bytes stored = Sketch.EMPTY.with(registers, true);

        assertThat(HexFormat.of().formatHex(stored.toByteArray(), 16, stored.size()))
                .isEqualTo(runs);
    }

    @ParameterizedTest
    @CsvSource({"20, 30", "20, 5000", "5000, 20", "1200, 1200", "5000, 5000"})
    void aMergeIsTheSketchOfAllElements(int left, int right) {
        DecodingClient client = new DecodingClient();
        List<Integer> first = IntStream.range(0, left).boxed().toList();
        List<Integer> second =
                IntStream.range(left - 10, left - 10 + right).boxed().toList();
        client.expect(1, "pfadd a", first);
        client.expect(1, "pfadd b", second);
        client.expect(1, "pfadd all", second, first);

        client.expect(client.ask("pfcount all"), "pfcount a none b");
        client.expect("+OK", "pfmerge a b none");
        client.expect(client.ask("get all"), "get a");
        client.expect(0, "pfadd a", first, second);
    }

    private static int[] values(Registers registers) {
        return IntStream.range(0, Registers.COUNT).map(registers::get).toArray();
    }
}
