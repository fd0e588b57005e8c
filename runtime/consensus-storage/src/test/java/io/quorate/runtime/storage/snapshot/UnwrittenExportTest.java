package io.quorate.runtime.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.platform.DiskFile;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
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
        try (DiskFile file = new UnwrittenExport(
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

    @Test
    void anExportThatHasShrunkFailsAndNoneCanBeWritten() throws IOException {
        try (DiskFile file = new UnwrittenExport(() -> new ByteArrayInputStream(new byte[9]), 40, 10)) {
            assertThat(file.size()).isEqualTo(50);
            assertThatThrownBy(() -> file.read(40, ByteBuffer.allocate(10))).isInstanceOf(EOFException.class);
            assertThatThrownBy(() -> file.write(40, ByteBuffer.allocate(1)))
                    .isInstanceOf(NonWritableChannelException.class);
            assertThatThrownBy(() -> file.setSize(0)).isInstanceOf(NonWritableChannelException.class);
        }
    }
}
