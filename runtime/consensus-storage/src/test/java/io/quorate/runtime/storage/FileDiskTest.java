package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {

    private static final int NODES = 3;
    private static final int ROUNDS = 200;
    private static final int CHANGES = 5_000;
    private static final int INTERRUPTS = 20;

    @TempDir
    private Path folder;

    @Test
    void nodesThatStartTogetherCreateTheirCommonFolder() throws Exception {
        ExecutorService nodes = Executors.newFixedThreadPool(NODES);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                Path common = folder.resolve("data-" + round);
                CyclicBarrier together = new CyclicBarrier(NODES);
                List<Callable<Path>> starts = new ArrayList<>();
                for (int node = 1; node <= NODES; node++) {
                    Path own = common.resolve("node-" + node);
                    starts.add(() -> {
                        together.await();
                        return FileDisk.in(own).directory();
                    });
                }
                for (Future<Path> made : nodes.invokeAll(starts)) {
                    assertThat(made.get()).isDirectory();
                }
            }
        } finally {
            nodes.shutdownNow();
        }
    }

    @Test
    void aFileThatIsReplacedWhileItIsOpenedHasTheSizeOfItsBytes() throws Exception {
        FileDisk disk = FileDisk.in(folder);
        Files.write(folder.resolve("note"), new byte[1]);

        FutureTask<Void> replacing = repeat(change -> {
            Files.write(folder.resolve("next"), new byte[1 + change % 100]);
            disk.rename("next", "note");
        });
        while (!replacing.isDone()) {
            try (DiskFile file = disk.open("note", false)) {
                assertThat(file.size()).isEqualTo(file.read(0, ByteBuffer.allocate(100)));
            }
        }
        replacing.get();
    }

    @Test
    void aFileThatIsRemovedWhileItIsOpenedStaysAway() throws Exception {
        FileDisk disk = FileDisk.in(folder);

        FutureTask<Void> removing = repeat(change -> {
            Files.createFile(folder.resolve("segment"));
            disk.remove("segment");
        });
        while (!removing.isDone()) {
            openIfPresent(disk, "segment");
        }
        removing.get();

        assertThat(disk.list()).isEmpty();
    }

    @Test
    void interruptsOfOneReaderFailNoRead() throws Exception {
        byte[] bytes = new byte[3 << 20];
        new Random(1).nextBytes(bytes);
        Files.write(folder.resolve("segment"), bytes);
        try (DiskFile file = FileDisk.in(folder).open("segment", false)) {
            Semaphore ready = new Semaphore(1);
            FutureTask<Void> reading = new FutureTask<>(() -> {
                for (int seen = 0; seen < INTERRUPTS; ) {
                    assertReads(file, bytes);
                    if (Thread.interrupted()) {
                        seen++;
                        ready.release();
                    }
                }
                return null;
            });
            Thread reader = new Thread(reading);
            reader.start();
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            while (!reading.isDone()) {
                assertThat(System.nanoTime() - deadline)
                        .as("an interrupt was lost")
                        .isNegative();
                assertReads(file, bytes);
                if (ready.tryAcquire()) {
                    reader.interrupt();
                }
            }
            reading.get();
        }
    }

    private static void assertReads(DiskFile file, byte[] expected) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(expected.length);
        assertThat(file.read(0, target)).isEqualTo(expected.length);
        assertThat(Arrays.mismatch(target.array(), expected)).isEqualTo(-1);
    }

    @Test
    void aClosedFileIsNotReopenedAndCountsNeitherAsFullNorAsDamaged() throws IOException {
        DiskFile file = new RereadingDisk(FileDisk.in(folder)).open("segment", true);
        file.close();

        assertThatThrownBy(() -> file.read(0, ByteBuffer.allocate(1))).isInstanceOf(ClosedChannelException.class);
        assertThatThrownBy(() -> file.write(0, ByteBuffer.allocate(1))).isInstanceOf(ClosedChannelException.class);
        assertThatThrownBy(() -> file.setSize(1)).isInstanceOf(ClosedChannelException.class);
        assertThatThrownBy(file::sync).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void renamingAnAbsentFileFails() throws IOException {
        FileDisk disk = FileDisk.in(folder);

        assertThatThrownBy(() -> disk.rename("absent", "note")).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void noNameLeadsOutOfTheDirectory() throws IOException {
        FileDisk disk = FileDisk.in(folder.resolve("log"));

        assertThatThrownBy(() -> disk.open("../note", true)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aReadOnlyDiskRefusesEveryChange() throws IOException {
        Files.writeString(folder.resolve("note"), "kept");
        Disk disk = new ReadOnlyDisk(folder);

        try (DiskFile file = disk.open("note", false)) {
            assertThat(file.read(0, ByteBuffer.allocate(10))).isEqualTo(4);
            List<ThrowingCallable> changes = List.of(
                    () -> disk.open("other", true),
                    () -> disk.rename("note", "other"),
                    () -> disk.remove("note"),
                    disk::sync,
                    () -> file.write(0, ByteBuffer.allocate(1)),
                    () -> file.setSize(0),
                    file::sync);
            changes.forEach(change -> assertThatThrownBy(change).hasMessageContaining("read-only"));
        }
        assertThat(disk.list()).containsExactly("note");
        assertThat(folder.resolve("note")).hasContent("kept");
    }

    private static void openIfPresent(Disk disk, String name) throws IOException {
        try {
            disk.open(name, false).close();
        } catch (NoSuchFileException removed) {
            // The other thread was first.
        }
    }

    private interface Change {
        void make(int number) throws IOException;
    }

    private static FutureTask<Void> repeat(Change change) {
        FutureTask<Void> task = new FutureTask<>(() -> {
            for (int number = 0; number < CHANGES; number++) {
                change.make(number);
            }
            return null;
        });
        new Thread(task).start();
        return task;
    }
}
