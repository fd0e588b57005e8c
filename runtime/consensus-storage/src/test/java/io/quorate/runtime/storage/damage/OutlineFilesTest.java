package io.quorate.runtime.storage.damage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.WalNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** The removal of an outline file races with its readers and with appends. */
class OutlineFilesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long SEGMENT = 1;

    private final TestDisk disk = new TestDisk();
    private final OutlineFiles outlines = new OutlineFiles(disk);

    private void append(int value) throws IOException {
        outlines.append(SEGMENT, ByteBuffer.wrap(new byte[] {(byte) value}));
    }

    /** Runs a task on another thread, until it has ended or waits for a lock of the caller. */
    private static void race(FutureTask<?> task) {
        Thread thread = new Thread(task);
        thread.start();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!task.isDone() && thread.getState() != Thread.State.BLOCKED) {
            assertThat(System.nanoTime() - deadline).isNegative();
            Thread.onSpinWait();
        }
    }

    @Test
    void aFileIsNotRemovedWhileAReaderOpensIt() throws IOException {
        append(1);
        FutureTask<?> removal = new FutureTask<>(() -> {
            outlines.remove(SEGMENT);
            return true;
        });
        disk.beforeOpen = () -> race(removal);

        assertThat(outlines.read(WalNode.INCARNATION, SEGMENT)).isEmpty();

        assertThat(removal).succeedsWithin(TIMEOUT);
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void appendsGoToANewFileWhileAnUnsyncableOneIsRemoved() throws IOException {
        append(1);
        FutureTask<?> append = new FutureTask<>(() -> {
            append(2);
            return true;
        });
        disk.lacksRoomForMetadata = true;
        disk.beforeNameChanges = name -> {
            disk.lacksRoomForMetadata = false;
            race(append);
        };
        // The test disk is not thread-safe, so the append ends before the directory is synced.
        disk.beforeSync = () -> assertThat(append).succeedsWithin(TIMEOUT);

        outlines.sync();
        append(3);

        assertThat(disk.list()).hasSize(1);
        assertThat(disk.bytes(disk.list().get(0))).containsExactly(2, 3);
    }
}
