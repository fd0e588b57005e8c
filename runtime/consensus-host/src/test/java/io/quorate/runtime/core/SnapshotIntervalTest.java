package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotIntervalTest {

    @ParameterizedTest
    @CsvSource({"0, 100", "255, 100", "256, 200", "767, 300", "768, 400", "1000000, 400"})
    void growsWithTheNewestSnapshotUpToFourTimes(long mebibytes, long positions) {
        SnapshotInterval interval = new SnapshotInterval(100);
        interval.follow(new SnapshotInfo(1, Bytes.EMPTY, 512 << 20, 0));
        interval.follow(new SnapshotInfo(2, Bytes.EMPTY, mebibytes << 20, 0));

        assertThat(interval.isOver(positions - 1)).isFalse();
        assertThat(interval.isOver(positions)).isTrue();
    }
}
