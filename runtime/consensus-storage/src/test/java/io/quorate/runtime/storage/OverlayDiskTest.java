package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An overlay behaves like the directory itself, which stays as it is. */
class OverlayDiskTest {

    private static final String[] NAMES = {"a", "b", "c"};

    @TempDir
    Path scratch;

    private FileDisk real;
    private OverlayDisk overlay;

    @BeforeEach
    void fill() throws IOException {
        FileDisk below = FileDisk.in(scratch.resolve("below"));
        real = FileDisk.in(scratch.resolve("real"));
        for (FileDisk disk : new FileDisk[] {below, real}) {
            Random random = new Random(1);
            for (String name : NAMES) {
                byte[] bytes = new byte[random.nextInt(30_000)];
                random.nextBytes(bytes);
                Files.write(disk.directory().resolve(name), bytes);
            }
        }
        overlay = new OverlayDisk(new ReadOnlyDisk(scratch.resolve("below")));
    }

    @Test
    void renamingAnAbsentFileReplacesNothing() throws IOException {
        assertThatThrownBy(() -> overlay.rename("absent", "a")).isInstanceOf(IOException.class);
        assertThat(overlay.list()).containsExactly(NAMES);
    }

    @Test
    void changesAreSeenInTheOverlayAlone() throws IOException {
        Path untouched = scratch.resolve("below").resolve("a");
        byte[] before = Files.readAllBytes(untouched);
        for (long seed = 0; seed < 500; seed++) {
            change(real, new Random(seed));
            change(overlay, new Random(seed));
            assertThat(overlay.list()).isEqualTo(real.list());
            for (String name : real.list()) {
                assertThat(piece(overlay, name, seed)).as("%d", seed).isEqualTo(piece(real, name, seed));
            }
        }
        assertThat(untouched).hasBinaryContent(before);
        overlay.close();
    }

    private static void change(Disk disk, Random random) throws IOException {
        String name = NAMES[random.nextInt(NAMES.length)];
        String other = NAMES[random.nextInt(NAMES.length)];
        int kind = random.nextInt(20);
        if (kind == 0) {
            disk.remove(name);
        } else if (kind == 1 && disk.list().contains(name)) {
            disk.rename(name, other);
        } else {
            try (DiskFile file = disk.open(name, true)) {
                if (kind < 4) {
                    file.setSize(random.nextInt(40_000));
                } else {
                    byte[] bytes = new byte[random.nextInt(10_000)];
                    if (kind < 12) {
                        random.nextBytes(bytes);
                    }
                    file.write(random.nextInt(30_000), ByteBuffer.wrap(bytes));
                }
            }
        }
    }

    private static byte[] piece(Disk disk, String name, long seed) throws IOException {
        Random random = new Random(seed);
        try (DiskFile file = disk.open(name, false)) {
            ByteBuffer target = ByteBuffer.allocate(random.nextInt(50_000));
            int read = file.read(random.nextInt(20_000), target);
            assertThat(read).isEqualTo(target.position());
            byte[] all = new byte[read + Long.BYTES];
            target.flip().get(all, 0, read);
            ByteBuffer.wrap(all).putLong(read, file.size());
            return all;
        }
    }
}
