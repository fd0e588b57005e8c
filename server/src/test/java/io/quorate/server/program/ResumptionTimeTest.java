package io.quorate.server.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.server.thread.ManualScheduler;
import io.quorate.support.session.ClockReadings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResumptionTimeTest {

    private static final long OWN = 1_800_000_000_000L;

    private final ManualScheduler clock = new ManualScheduler(OWN);
    private final ClockReadings readings = new ClockReadings(clock::wallMillis, clock::nanoTime);
    private final ResumptionTime time = new ResumptionTime(readings, clock::nanoTime);

    @Test
    void aLeaderWaitsForAnotherClockUnlessItIsAlone() {
        assertThat(time.millis(1)).hasValue(OWN);
        assertThat(time.millis(3)).isEmpty();

        readings.record(NodeId.of(2), OWN);

        assertThat(time.millis(3)).hasValue(OWN);
    }

    @ParameterizedTest
    @ValueSource(longs = {OWN - 3_600_000, OWN + 3_600_000})
    void twoClocksOutvoteThatOfTheLeader(long others) {
        readings.record(NodeId.of(2), others);
        assertThat(time.millis(3)).isEmpty();

        readings.record(NodeId.of(3), others);

        assertThat(time.millis(3)).hasValue(others);
    }

    @ParameterizedTest
    @ValueSource(longs = {OWN - 3_600_000, OWN + 3_600_000})
    void twoClocksThatDisagreeWaitUntilOneIsSetRight(long other) {
        readings.record(NodeId.of(2), other);
        assertThat(time.millis(3)).isEmpty();
        clock.advance(100 * ResumptionTime.PATIENCE_MILLIS);
        assertThat(time.millis(3)).isEmpty();

        readings.record(NodeId.of(2), clock.wallMillis());

        assertThat(time.millis(3)).hasValue(clock.wallMillis());
    }

    @ParameterizedTest
    @ValueSource(longs = {OWN - 3_600_000, OWN + 3_600_000})
    void withoutAThirdMemberTheLaterOfTwoClocksCounts(long other) {
        readings.record(NodeId.of(2), other);

        assertThat(time.millis(2)).hasValue(Math.max(OWN, other));
    }

    @Test
    void aLeaderThatHearsOfNoClockTakesItsOwnInTheEnd() {
        assertThat(time.millis(3)).isEmpty();

        clock.advance(ResumptionTime.PATIENCE_MILLIS);

        assertThat(time.millis(3)).hasValue(clock.wallMillis());
    }
}
