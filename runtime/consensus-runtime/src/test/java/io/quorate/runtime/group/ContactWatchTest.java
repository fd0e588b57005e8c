package io.quorate.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ContactWatchTest {
    private long nowMillis;
    private final ContactWatch watch =
            new ContactWatch(() -> TimeUnit.MILLISECONDS.toNanos(nowMillis), Duration.ofMillis(100));

    private boolean reportAfter(long millis, long ageMillis) {
        nowMillis += millis;
        return watch.isNew(ageMillis);
    }

    @Test
    void aPauseOfTheLeaderDoesNotMakeAnOldContactNew() {
        for (int report = 1; report <= 30; report++) {
            assertThat(reportAfter(report % 10 == 0 ? 5_000 : 100, 100L * report))
                    .isFalse();
            assertThat(watch.isOverdue()).isEqualTo(report == 30);
        }
    }

    @Test
    void aLearnerHasCaughtUpIfItAnswersAndHasWhatWasDecidedTwoSecondsAgo() {
        assertThat(watch.hasCaughtUp(0, 4_999, 5_000)).isFalse();
        assertThat(watch.hasCaughtUp(2_999, 5_000, 5_000)).isTrue();
        assertThat(watch.hasCaughtUp(3_000, 5_000, 5_000)).isFalse();
        assertThat(watch.hasCaughtUp(-1, 5_000, 5_000)).isFalse();
        nowMillis = 2_000;
        assertThat(watch.hasCaughtUp(0, 5_000, 900_000)).isTrue();
        nowMillis = 3_999;
        assertThat(watch.hasCaughtUp(0, 5_000, 900_000)).isTrue();
        nowMillis = 4_000;
        assertThat(watch.hasCaughtUp(0, 899_999, 900_000)).isFalse();
    }

    @Test
    void aContactIsNewOnceItIsYoungerThanTheWatchByTheMargin() {
        for (int report = 1; report <= 5; report++) {
            assertThat(reportAfter(100, 0)).isFalse();
        }
        assertThat(reportAfter(100, 0)).isTrue();
        assertThat(reportAfter(100, -1)).as("no contact").isFalse();
    }
}
