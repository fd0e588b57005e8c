package io.quorate.api.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpoolTest {

    private static final int BLOCK = Spool.BLOCK_BYTES;

    @TempDir
    Path folder;

    private long spareBytes = Long.MAX_VALUE;
    private long freeHeapBytes;

    private Spool spoolIn(Path path) {
        return new SpoolFolder(path, () -> spareBytes).during(() -> new Spool(() -> freeHeapBytes));
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK, 3 * BLOCK + 7})
    void readsLikeAnArrayWithoutTheHeap(int size) throws IOException {
        byte[] bytes = random(size);
        try (Spool spool = spoolIn(folder)) {
            spool.write(bytes[0]);
            spool.write(bytes, 1, size - 1);
            InputStream in = spool.open();
            byte[] read = new byte[size];

            in.mark(0);
            assertThat(in.read(read)).isEqualTo(size);
            assertThat(read).isEqualTo(bytes);
            assertThat(in.read()).isEqualTo(-1);
            in.reset();
            assertThat(in.read()).isEqualTo(bytes[0] & 0xFF);
            assertThat(in.available()).isEqualTo(size - 1);
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void leavesNoFileForACrashToFind() throws IOException {
        try (Spool spool = spoolIn(folder)) {
            spool.write(random(2 * BLOCK));
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void theHeapTakesWhatTheDiskRefusesWhileItHasRoom() throws IOException {
        byte[] bytes = random(6 * BLOCK);
        freeHeapBytes = 3L * BLOCK;
        try (Spool spool = spoolIn(folder)) {
            for (int block = 0; block < 6; block++) {
                spareBytes = block % 2 == 0 ? BLOCK : 0;
                spool.write(bytes, block * BLOCK, BLOCK);
            }

            assertThat(spool.open().readAllBytes()).isEqualTo(bytes);
            assertThatThrownBy(() -> spool.write(1)).matches(Shortage::isDiskFull);
        }
    }

    @Test
    void damageToTheFileIsNoticed() throws Exception {
        try (Spool spool = spoolIn(folder)) {
            spool.write(random(2 * BLOCK));
            // The file has no name by which it could be opened.
            var file = Spool.class.getDeclaredField("file");
            file.setAccessible(true);
            ((FileChannel) file.get(spool)).write(ByteBuffer.allocate(8), 100);

            assertThatThrownBy(spool.open()::read).hasMessageContaining("damaged");
        }
    }

    @Test
    void needsNoFolder() throws IOException {
        try (Spool spool = spoolIn(folder.resolve("missing"))) {
            spool.write(random(3 * BLOCK));
            assertThat(spool.open().readAllBytes()).isEqualTo(random(3 * BLOCK));
        }
    }
}
