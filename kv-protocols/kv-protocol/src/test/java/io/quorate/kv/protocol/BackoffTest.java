package io.quorate.kv.protocol;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    @Test
    void doublesUpToItsMaximum() {
        Backoff backoff = new Backoff(ofMillis(20), ofMillis(200), false, 9);
        assertThat(IntStream.of(1, 2, 3, 4, 5, 65, Integer.MAX_VALUE).mapToLong(backoff::delayMillis))
                .containsExactly(20L, 40L, 80L, 160L, 200L, 200L, 200L);
    }

    @Test
    void jitterNeverRemovesTheWholeDelay() {
        Backoff backoff = Backoff.exponential(ofMillis(1), ofMillis(1));
        assertThat(IntStream.rangeClosed(1, 100).mapToLong(backoff::delayMillis))
                .containsOnly(1L);
    }

    @Test
    void refusesValuesOutOfBounds() {
        assertThatIllegalArgumentException().isThrownBy(() -> Backoff.fixed(ofMillis(0)));
        assertThatIllegalArgumentException().isThrownBy(() -> Backoff.fixed(ofDays(2)));
        assertThatIllegalArgumentException().isThrownBy(() -> Backoff.exponential(ofMillis(2), ofMillis(1)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Backoff.fixed(ofMillis(1)).withAttemptsMax(0));
    }
}
