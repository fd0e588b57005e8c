package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.wal.Segment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Files of segments that are given up become later ones. */
class WalRecyclingTest {

    private static final int ROUNDS = 40;

    private static WalNode liveLong(TestDisk disk) {
        WalNode node = WalNode.open(disk).run();
        for (int i = 0; i < ROUNDS; i++) {
            round(node, i);
        }
        return node;
    }

    /** Writes about a third of a segment, and gives up all but the newest records. */
    private static void round(WalNode node, int number) {
        node.log(0).append(record(number));
        node.run();
        node.log(0).log.release(Math.max(1, number - 2));
        node.run();
    }

    private static String lastOf(List<String> names) {
        return names.get(names.size() - 1);
    }

    private static String record(int number) {
        return number + "-" + "x".repeat(5_000);
    }

    @Test
    void aLogThatIsReleasedAsItGrowsStaysInAFewFiles() {
        TestDisk disk = new TestDisk();
        TreeSet<String> seen = new TreeSet<>();
        WalNode node = WalNode.open(disk).run();
        for (int i = 0; i < ROUNDS; i++) {
            round(node, i);
            seen.addAll(WalReleaseTest.files(disk));
            assertThat(WalReleaseTest.files(disk)).hasSizeLessThan(7);
        }
        assertThat(seen).hasSizeGreaterThan(10);
    }

    @Test
    void oldBytesOfARecycledFileAreNoPartOfTheLog() {
        TestDisk disk = new TestDisk();
        WalNode node = liveLong(disk);
        String newest = lastOf(WalReleaseTest.segments(disk));
        assertThat(new String(disk.bytes(newest), StandardCharsets.UTF_8)).contains("xxxx");
        WalNode again = WalNode.open(disk.copy());
        assertThat(again.log(0).log.lastLsn()).isEqualTo(ROUNDS);
        assertThat(again.log(0).replay()).isEqualTo(node.log(0).replay());
        assertThat(again.log(0).append("behind it")).isEqualTo(ROUNDS + 1);
    }

    /** On a disk that copies on write, its room is all that could let the log go on. */
    @Test
    void aFileThatCannotBeRecycledOnAFullDiskIsRemoved() throws IOException {
        TestDisk disk = new TestDisk();
        DiskFile given = disk.open("given", true);
        given.setSize(16 << 10);
        disk.full = true;
        disk.copiesOnWrite = true;
        assertThatThrownBy(() -> Segment.recycle(disk, "given", WalNode.INCARNATION, 7, 16 << 10))
                .isInstanceOf(DiskFullException.class);
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void filesWaitForReuseOnlyUntilTheLogIsIdle() {
        TestDisk disk = new TestDisk();
        WalNode node = liveLong(disk);
        node.log(0).log.release(ROUNDS + 1);
        node.run().passTime().run();
        assertThat(WalReleaseTest.files(disk))
                .hasSizeGreaterThan(WalReleaseTest.segments(disk).size());

        node.passTime().run();
        assertThat(WalReleaseTest.files(disk)).isEqualTo(WalReleaseTest.segments(disk));
        round(node, ROUNDS);
        assertThat(WalNode.open(disk.copy()).log(0).log.lastLsn()).isEqualTo(ROUNDS + 1);
    }

    @Test
    void aCleanCloseLeavesNoReleasedFile() {
        TestDisk disk = new TestDisk();
        liveLong(disk).storage.close();
        assertThat(WalReleaseTest.files(disk)).isEqualTo(WalReleaseTest.segments(disk));
    }
}
