package io.quorate.kv.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.lua.vm.RoundedMath;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RoundedMathTest {

    private static final MathContext DIGITS = new MathContext(60);

    private final Random random = new Random(1);

    @Test
    void aPowerOfTenIsItsLiteral() {
        for (int exponent = -250; exponent <= 250; exponent++) {
            assertThat(RoundedMath.pow(10, exponent)).isEqualTo(Double.parseDouble("1e" + exponent));
        }
    }

    @Test
    void aWholePowerIsTheExactOneRounded() {
        for (int i = 0; i < 2_000; i++) {
            double base = 20 * random.nextDouble() - 10;
            int exponent = random.nextInt(80) - 40;
            assertThat(RoundedMath.pow(base, exponent))
                    .isEqualTo(new BigDecimal(base).pow(exponent, DIGITS).doubleValue());
        }
    }

    @Test
    void theExponentOneHalfGivesTheSquareRoot() {
        for (int i = 0; i < 2_000; i++) {
            double base = Math.scalb(random.nextDouble(), random.nextInt(400) - 200);
            assertThat(RoundedMath.pow(base, 0.5)).isEqualTo(Math.sqrt(base));
        }
    }

    @Test
    void expAndLogGiveTheNearestDouble() {
        for (int i = 0; i < 300; i++) {
            double number = 10 * random.nextDouble();
            assertThat(RoundedMath.exp(number))
                    .isEqualTo(exp(new BigDecimal(number)).doubleValue());

            BigDecimal log = new BigDecimal(RoundedMath.log(number));
            BigDecimal half = new BigDecimal(Math.ulp(log.doubleValue()) / 2);
            assertThat(new BigDecimal(number)).isBetween(exp(log.subtract(half)), exp(log.add(half)));
        }
    }

    @Test
    void specialValuesAreThoseOfC() {
        assertThat(RoundedMath.pow(-8, 1.0 / 3)).isNaN();
        assertThat(RoundedMath.pow(1, Double.NaN)).isEqualTo(1);
        assertThat(RoundedMath.pow(-1, 1e200)).isEqualTo(1);
        assertThat(RoundedMath.pow(-1, 1e15 + 1)).isEqualTo(-1);
        assertThat(RoundedMath.pow(0, -1)).isEqualTo(Double.POSITIVE_INFINITY);
        assertThat(RoundedMath.pow(2, -1074)).isEqualTo(Double.MIN_VALUE);
        assertThat(RoundedMath.log(1)).isEqualTo(0);
        assertThat(RoundedMath.log(-1)).isNaN();
        assertThat(RoundedMath.exp(0)).isEqualTo(1);
        assertThat(RoundedMath.exp(1e300)).isEqualTo(Double.POSITIVE_INFINITY);
    }

    private static BigDecimal exp(BigDecimal exponent) {
        BigDecimal sum = BigDecimal.ONE;
        for (int term = 120; term > 0; term--) {
            sum = BigDecimal.ONE.add(sum.multiply(exponent).divide(new BigDecimal(term), DIGITS));
        }
        return sum;
    }
}
