package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogTailTest {

    private static final long MIB = 1 << 20;

    @Test
    void smallPositionsStayUpToTheirNumber() {
        assertThat(LogTail.lastDropped(500, 400, position -> 100)).isEqualTo(400);
    }

    @Test
    void largePositionsStayUpToTheirBytes() {
        assertThat(LogTail.lastDropped(500, 400, position -> MIB)).isEqualTo(468);
        assertThat(LogTail.lastDropped(500, 480, position -> MIB)).isEqualTo(480);
        assertThat(LogTail.lastDropped(500, 400, position -> 100 * MIB)).isEqualTo(500);
    }

    @Test
    void logThatBeginsAtTheSnapshotOrBehindItStaysAsItIs() {
        assertThat(LogTail.lastDropped(500, 500, position -> 1)).isEqualTo(500);
        assertThat(LogTail.lastDropped(500, 510, position -> 1)).isEqualTo(510);
    }
}
