package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class LeasePromiseTest {

    private static final Duration TICK = Duration.ofMillis(10);
    private static final int ELECTION_TICKS = 50;

    private final LeasePromise promise = new LeasePromise(TICK, ELECTION_TICKS, 80);
    private final LeasePromise off = new LeasePromise(TICK, ELECTION_TICKS, 0);

    @Test
    void holdsForAnElectionTimeout() {
        assertThat(promise.holds(0)).isFalse();
        promise.make(7);
        assertThat(promise.holds(7 + ELECTION_TICKS - 1)).isTrue();
        assertThat(promise.holds(7 + ELECTION_TICKS)).isFalse();
    }

    @Test
    void doesNotCountTheCurrentTick() {
        assertThat(promise.millis()).isEqualTo(490);
    }

    @Test
    void isReliedOnForAPartOfItsTime() {
        assertThat(promise.leaseNanos()).isEqualTo(Duration.ofMillis(392).toNanos());
    }

    @Test
    void isMetByOneThatLastsAsLong() {
        assertThat(promise.isMetBy(489)).isFalse();
        assertThat(promise.isMetBy(490)).isTrue();
    }

    @Test
    void isNotMadeWhileLeasesAreOff() {
        off.make(7);
        assertThat(off.holds(7)).isFalse();
        assertThat(off.millis()).isZero();
        assertThat(off.leaseNanos()).isZero();
        assertThat(off.isMetBy(490)).isFalse();
    }
}
