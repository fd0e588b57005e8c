package io.quorate.runtime.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.WalNode;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SegmentFilesTest {

    private static final Manifest EMPTY =
            Manifest.initial(new Identity(new ClusterId("segments"), NodeId.of(1), "test", WalNode.INCARNATION));

    /** Records in one would be acknowledged, and gone with the next start. */
    @Test
    void segmentThatTheManifestDoesNotListIsNoSpare() throws IOException {
        int failures = 0;
        while (failsAt(failures)) {
            failures++;
        }
        assertThat(failures).as("changes that can fail").isGreaterThan(4);
    }

    @Test
    void aSegmentThatLeavesNoSpaceForTheManifestIsRemoved() throws IOException {
        TestDisk disk = new TestDisk();
        disk.beforeNameChanges = name -> disk.full = true;
        try (SegmentFiles files = new SegmentFiles(disk, 16 << 10, EMPTY, Redundancy.NONE)) {
            assertThat(files.next(0)).isNull();
            assertThat(files.lacksSpace()).isTrue();
            assertThat(disk.list()).isEmpty();

            disk.beforeNameChanges = name -> {};
            disk.full = false;
            assertThat(files.next(0).number()).isEqualTo(1);
        }
    }

    @Test
    void aLargerSegmentWaitsUntilItFits() throws IOException {
        TestDisk disk = new TestDisk();
        disk.freeBytes = 20 << 10;
        try (SegmentFiles files = new SegmentFiles(disk, 16 << 10, EMPTY, Redundancy.NONE)) {
            assertThat(files.next(32 << 10)).isNull();
            assertThat(files.lacksSpace()).isTrue();

            disk.freeBytes = 32 << 10;
            assertThat(files.next(32 << 10).size()).isEqualTo(32 << 10);
            assertThat(files.lacksSpace()).isFalse();
        }
    }

    /** Another storage may own the directory by then. */
    @Test
    void nothingIsWrittenAfterTheClose() throws IOException {
        TestDisk disk = new TestDisk();
        SegmentFiles files = new SegmentFiles(disk, 16 << 10, EMPTY, Redundancy.NONE);
        files.next(0);
        files.next(0);
        files.close();
        int operations = disk.operations();

        assertThatThrownBy(() -> files.rename("other")).hasMessage("the log is closed");
        assertThatThrownBy(() -> files.release(0, 1)).isInstanceOf(ClosedChannelException.class);
        files.releaseBefore(2, new TreeMap<>());
        files.close();

        assertThat(disk.operations()).isEqualTo(operations);
    }

    /** Returns false if there are no more than {@code change} changes. */
    private static boolean failsAt(int change) throws IOException {
        TestDisk disk = new TestDisk().failAt(change);
        try (SegmentFiles files = new SegmentFiles(disk, 16 << 10, EMPTY, Redundancy.NONE)) {
            try {
                files.prepare();
            } catch (IOException e) {
                assertThat(files.wantsSpare()).as("change %d failed", change).isTrue();
                assertThat(files.manifest()).isEqualTo(EMPTY);
                files.prepare();
                assertThat(files.next(0).number()).isEqualTo(files.manifest().lastSegment());
                return true;
            }
            assertThat(files.wantsSpare()).isFalse();
            return false;
        }
    }
}
