package io.quorate.runtime.host.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {

    private static final long MIB = 1 << 20;
    private static final long SECOND = 1_000_000_000;

    private final SnapshotSchedule schedule = new SnapshotSchedule();

    @Test
    void theLogMayGrowBy64MibAndByTheLastSnapshot() {
        schedule.logIs(64 * MIB);
        assertThat(schedule.isDue(0)).isFalse();
        schedule.logIs(65 * MIB);
        assertThat(schedule.isDue(0)).isTrue();
        assertThat(schedule.isDue(65 * MIB)).isFalse();
        schedule.restart();
        assertThat(schedule.isDue(0)).isFalse();
    }

    @Test
    void fourTimesTheLastSnapshotCountUpTo512Mib() {
        schedule.logIs(400 * MIB);
        assertThat(schedule.isDue(99 * MIB)).isTrue();
        assertThat(schedule.isDue(100 * MIB)).isFalse();

        schedule.logIs(513 * MIB);
        assertThat(schedule.isDue(512 * MIB)).isTrue();
        assertThat(schedule.isDue(513 * MIB)).isFalse();
    }

    @Test
    void aQuarterIsEnoughWhileWritesPause() {
        schedule.logIs(17 * MIB);
        schedule.onTick(5 * SECOND);
        schedule.onTick(15 * SECOND - 1);
        assertThat(schedule.isDue(0)).isFalse();
        schedule.onTick(15 * SECOND);
        schedule.logIs(17 * MIB);
        assertThat(schedule.isDue(0)).isTrue();
        assertThat(schedule.isDue(68 * MIB)).isFalse();
        schedule.logIs(18 * MIB);
        assertThat(schedule.isDue(0)).isFalse();
    }
}
