package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.platform.DiskFullException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreeSpaceTest {

    private static final long MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"800, 500, 400", "20000, 19000, 18744", "20000, 3000, 1848", "20000, 1100, 0"})
    void copiesLeaveWhatWritesAndCompactionsNeed(long size, long free, long spare) {
        assertThat(FreeSpace.spareBytes(size * MIB, free * MIB)).isEqualTo(spare * MIB);
    }

    @ParameterizedTest
    @CsvSource({
        "No space left on device, true",
        "Disk quota exceeded, true",
        "Too many open files, false",
        "Input/output error, false"
    })
    void onlyALackOfSpaceIsAFullDisk(String reason, boolean isFull, @TempDir Path folder) {
        IOException failure = new IOException(reason);

        IOException classified = FreeSpace.classify(folder, failure);

        assertThat(classified instanceof DiskFullException).isEqualTo(isFull);
        assertThat(isFull ? classified.getCause() : classified).isSameAs(failure);
    }

    @Test
    void singleBytesCountAgainstTheSpareSpace() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        OutputStream limited = new SpareSpace(Path.of("nowhere"), () -> 1 - file.size()).limit(file);

        limited.write(7);

        assertThatThrownBy(() -> limited.write(8)).isInstanceOf(SpareSpace.ExhaustedException.class);
        assertThat(file.toByteArray()).containsExactly(7);
    }
}
