package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedCounterTest {

    private static final long MONDAY = Instant.parse("2027-03-01T00:00:00Z").toEpochMilli();
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long COUNTS_IN_AN_HOUR = 1_000 * HOUR;

    @ParameterizedTest
    @ValueSource(longs = {0, 500, 1L << 51})
    void skipsWhatTheSavedGroupAndAnEarlierRestoreCanHaveCounted(long value) {
        SavedCounter saved = new SavedCounter(value, MONDAY);
        long first = saved.resumeAt(MONDAY + HOUR);

        assertThat(first).isGreaterThan(value + COUNTS_IN_AN_HOUR);
        assertThat(saved.resumeAt(MONDAY + 2 * HOUR)).isEqualTo(first + COUNTS_IN_AN_HOUR);
    }

    @Test
    void anOlderBackupContinuesAboveAChainOfNewerOnes() {
        SavedCounter oldest = new SavedCounter(500, MONDAY);
        SavedCounter newest = oldest;
        for (int second = 1; second <= 1_000; second++) {
            long now = MONDAY + 1_000L * second;
            newest = new SavedCounter(newest.resumeAt(now) + 90_000, now + 100);
        }

        assertThat(oldest.resumeAt(newest.timeMillis() + 1)).isGreaterThan(newest.value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01T00:00:00Z", "2025-01-01T00:00:30Z", "9999-01-01T00:00:00Z"})
    void aClockThatCannotBeRightSkipsAYearAndStillMoreEachTime(Instant wrong) {
        SavedCounter saved = new SavedCounter(500, MONDAY);
        long first = saved.resumeAt(wrong.toEpochMilli());

        assertThat(first).isBetween(saved.resumeAt(MONDAY + 365 * 24 * HOUR), 1L << 53);
        assertThat(saved.resumeAt(wrong.toEpochMilli() + HOUR)).isEqualTo(first + COUNTS_IN_AN_HOUR);
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, 0, Long.MAX_VALUE})
    void aBackupWithoutAPlausibleTimeContinuesLikeAnyOther(long timeMillis) {
        assertThat(new SavedCounter(500, timeMillis).resumeAt(MONDAY))
                .isEqualTo(new SavedCounter(500, MONDAY).resumeAt(MONDAY));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 1_000, 86_400_000, -86_400_000})
    void restoresKeepTheirOrderWhateverTheClocksShowedAtTheBackup(long errorMillis) {
        SavedCounter oldest = new SavedCounter(500, MONDAY - HOUR);
        long given = oldest.resumeAt(MONDAY - 1_000) + 500;
        SavedCounter saved = new SavedCounter(given, MONDAY + errorMillis);

        long first = saved.resumeAt(MONDAY);
        long second = saved.resumeAt(MONDAY + HOUR);

        assertThat(first).isGreaterThan(given + 900_000);
        assertThat(second).isEqualTo(first + COUNTS_IN_AN_HOUR);
        assertThat(oldest.resumeAt(MONDAY + 2 * HOUR)).isEqualTo(second + COUNTS_IN_AN_HOUR);
    }

    @Test
    void aClockBehindAnEarlierRestoreSkipsAYear() {
        long given = new SavedCounter(500, MONDAY).resumeAt(MONDAY);

        assertThat(new SavedCounter(given, MONDAY).resumeAt(MONDAY - HOUR))
                .isGreaterThan(given + 365 * 24 * COUNTS_IN_AN_HOUR);
    }
}
