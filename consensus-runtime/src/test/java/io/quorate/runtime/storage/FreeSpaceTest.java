package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreeSpaceTest {

    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"800, 500, 400", "20000, 19000, 18744", "20000, 3000, 1848", "20000, 1100, 0"})
    void copiesLeaveWhatWritesAndCompactionsNeed(long size, long free, long spare) {
        assertThat(FreeSpace.spareBytes(size * MIB, free * MIB)).isEqualTo(spare * MIB);
    }
}
