package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThrownExceptionsTest {

    private long nanos;
    private final ThrownExceptions thrown = new ThrownExceptions();

    @Test
    void eachLineIsLoggedOnceAMinute() {
        RuntimeException rejection = new IllegalStateException("sold out");
        RuntimeException bug = new IllegalStateException("sold out");

        assertThat(ThrownExceptions.isDue(rejection, nanos)).isTrue();
        nanos += TimeUnit.SECONDS.toNanos(59);
        assertThat(ThrownExceptions.isDue(rejection, nanos)).isFalse();
        assertThat(ThrownExceptions.isDue(bug, nanos)).isTrue();
        nanos += TimeUnit.SECONDS.toNanos(1);
        assertThat(ThrownExceptions.isDue(rejection, nanos)).isTrue();
    }

    @Test
    void theLatestExceptionsAreKeptByTheirCommands() {
        RuntimeException last = null;
        for (long i = 1; i <= 1_000; i++) {
            last = new ArithmeticException();
            thrown.onCommand(new Decision(i, 1, Codec.LONG.encode(i)), last);
        }
        String type = ArithmeticException.class.getName();

        assertThat(thrown.of(Codec.LONG.encode(1_000L), type)).isSameAs(last);
        assertThat(thrown.of(Codec.LONG.encode(999L), type)).isNotNull().isNotSameAs(last);
        assertThat(thrown.of(Codec.LONG.encode(1L), type)).isNull();
    }
}
