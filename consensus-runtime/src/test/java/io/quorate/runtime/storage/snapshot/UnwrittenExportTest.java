package io.quorate.runtime.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.platform.DiskFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class UnwrittenExportTest {
    private static final int CHUNK = 300_000;

    @Test
    void twoPeersThatRepeatChunksNeedOneStreamEach() throws IOException {
        byte[] state = new byte[60 * CHUNK];
        new Random(1).nextBytes(state);
        AtomicInteger opened = new AtomicInteger();
        try (DiskFile file =
                new UnwrittenExport(
                        () -> {
                            opened.incrementAndGet();
                            return new ByteArrayInputStream(state);
                        },
                        40,
                        state.length)) {
            for (int step = 3; step < 30; step++) {
                for (int chunk : List.of(step + 30, step, step + 27, step - 3)) {
                    ByteBuffer read = ByteBuffer.allocate(CHUNK);
                    assertThat(file.read(40 + (long) chunk * CHUNK, read)).isEqualTo(CHUNK);
                    assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(state, chunk * CHUNK, CHUNK));
                }
            }
        }
        assertThat(opened).hasValue(2);
    }
}
