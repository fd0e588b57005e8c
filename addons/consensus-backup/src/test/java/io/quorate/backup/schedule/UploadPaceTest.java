package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UploadPaceTest {
    private static final long MILLISECOND = 1_000_000;

    @TempDir
    Path folder;

    private final AtomicLong spareBytes = new AtomicLong(1);
    private final AtomicLong nanos = new AtomicLong();

    private UploadPace pace() {
        SpoolSpace space = new SpoolSpace(1 << 20, spareBytes::get, () -> nanos.addAndGet(1_000 * MILLISECOND));
        return new UploadPace(32 << 20, CommandSpool.open(folder, () -> "storage", space), () -> false);
    }

    @Test
    void aPartTakesAsLongAsItsShareOfTheProcessorsNeeds() {
        assertThat(UploadPace.partNanos(0, 2)).isZero();
        assertThat(UploadPace.partNanos(100 * MILLISECOND, 2)).isEqualTo(1_250 * MILLISECOND);
        assertThat(UploadPace.partNanos(100 * MILLISECOND, 25)).isEqualTo(100 * MILLISECOND);
    }

    @Test
    void anUploadEndsWhenTheDiskRunsLowButBeginsOnALowOne() throws IOException {
        UploadPace pace = pace();
        pace.begin();
        spareBytes.set(0);
        assertThatThrownBy(() -> pace.await(0)).hasMessageContaining("has run low");

        pace.begin();
        pace.await(0);
    }
}
