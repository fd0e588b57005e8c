package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.disk.Reserve.Space;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import org.junit.jupiter.api.Test;

class ReserveTest {

    private static final long MIB = 1L << 20;
    private static final long SEGMENT = 64 * MIB;

    /** A disk that others fill. */
    private static final class FakeVolume implements Volume {
        private final long size;
        private long others;
        private long kept;

        /** The file fails when it would be larger. */
        private long quota = Long.MAX_VALUE;

        private int failures;

        FakeVolume(long size) {
            this.size = size;
        }

        @Override
        public long sizeBytes() {
            return size;
        }

        @Override
        public long freeBytes() {
            return size - others;
        }

        @Override
        public long usableBytes() {
            return size - others - kept;
        }

        @Override
        public long reservedBytes() {
            return kept;
        }

        @Override
        public void reserve(long moreBytes) throws IOException {
            if (Thread.currentThread().isInterrupted()) {
                throw new ClosedByInterruptException();
            }
            kept = Math.min(quota, kept + moreBytes);
            if (kept == quota) {
                failures++;
                throw new IOException("quota exceeded");
            }
        }

        @Override
        public void release() {
            kept = 0;
        }
    }

    private static Space settle(Reserve reserve) throws IOException {
        for (int i = 0; i < 100; i++) {
            reserve.check(0);
        }
        return reserve.check(0);
    }

    @Test
    void nodeThatStopsWhileItsReserveGrowsKeepsIt() throws IOException {
        FakeVolume large = new FakeVolume(10_000 * MIB);
        Reserve growing = new Reserve(large, SEGMENT);
        growing.check(0);
        Thread.currentThread().interrupt();
        try {
            growing.check(0);
        } finally {
            Thread.interrupted();
        }
        assertThat(large.kept).isPositive();
    }

    @Test
    void aNodeThatMayBeRefusedItsFolderLeavesNoReserveThere() throws IOException {
        FakeVolume disk = new FakeVolume(100_000 * MIB);
        Reserve reserve = new Reserve(disk, SEGMENT);
        assertThat(reserve.open().full()).isFalse();
        assertThat(disk.kept).isZero();
        reserve.check(0);
        assertThat(disk.kept).isPositive();
    }

    @Test
    void aReserveIsKeptFromTheBeginning() throws IOException {
        FakeVolume disk = new FakeVolume(100_000 * MIB);
        Space space = settle(new Reserve(disk, SEGMENT));
        assertThat(disk.kept).isEqualTo(128 * MIB);
        assertThat(space.full()).isFalse();
        assertThat(space.low()).isFalse();
        assertThat(space.freeBytes()).isEqualTo(100_000 * MIB);
    }

    @Test
    void writesEndWhileTheWholeReserveIsLeftForDeletions() throws IOException {
        FakeVolume disk = new FakeVolume(100_000 * MIB);
        Reserve reserve = new Reserve(disk, SEGMENT);
        settle(reserve);
        disk.others = disk.size - 2_000 * MIB;
        assertThat(reserve.check(0).low()).isTrue();
        assertThat(reserve.check(0).full()).isFalse();
        disk.others = disk.size - 255 * MIB;
        assertThat(reserve.check(0).full()).isTrue();
        assertThat(settle(reserve).exhausted()).isFalse();
        assertThat(disk.usableBytes()).isEqualTo(255 * MIB);
        assertThat(disk.kept).isZero();
        disk.others = disk.size - 31 * MIB;
        assertThat(reserve.check(0).exhausted()).isTrue();
    }

    @Test
    void aLargeStoreKeepsRoomForItsCompactions() throws IOException {
        FakeVolume disk = new FakeVolume(100_000 * MIB);
        disk.others = disk.size - 1_000 * MIB;
        assertThat(new Reserve(disk, SEGMENT).check(1_000 * MIB).full()).isFalse();
        assertThat(new Reserve(disk, SEGMENT).check(50_000 * MIB).full()).isTrue();
    }

    @Test
    void theReserveIsGivenUpWhenOthersTakeTheRest() throws IOException {
        FakeVolume disk = new FakeVolume(100_000 * MIB);
        Reserve reserve = new Reserve(disk, SEGMENT);
        settle(reserve);
        disk.others = disk.size - disk.kept;
        assertThat(reserve.check(0).full()).isTrue();
        assertThat(settle(reserve).full()).isTrue();
        assertThat(disk.usableBytes()).isEqualTo(128 * MIB);
        disk.others = 0;
        assertThat(reserve.check(0).full()).isFalse();
        settle(reserve);
        assertThat(disk.kept).isEqualTo(128 * MIB);
    }

    /** Writes that begin again must not end again with the first file that is merged. */
    @Test
    void writesBeginAgainWithMoreSpaceThanTheyEndedWith() throws IOException {
        FakeVolume disk = new FakeVolume(100_000 * MIB);
        Reserve reserve = new Reserve(disk, SEGMENT);
        disk.others = disk.size - 255 * MIB;
        assertThat(settle(reserve).full()).isTrue();
        disk.others = disk.size - 300 * MIB;
        assertThat(settle(reserve).full()).isTrue();
        disk.others = disk.size - 321 * MIB;
        assertThat(settle(reserve).full()).isFalse();
    }

    @Test
    void aSmallDiskHasASmallReserve() throws IOException {
        FakeVolume disk = new FakeVolume(500 * MIB);
        assertThat(settle(new Reserve(disk, SEGMENT)).full()).isFalse();
        assertThat(disk.kept).isEqualTo(50 * MIB);
    }

    @Test
    void aNodeWithoutFilesNeedsNoSpace() throws IOException {
        FakeVolume none = new FakeVolume(0);
        assertThat(settle(new Reserve(none, SEGMENT))).isEqualTo(Space.UNLIMITED);
        assertThat(none.kept).isZero();
    }

    /** The log waits as long as less than a segment is left: clients are to be refused before. */
    @Test
    void aNodeWithSpaceHasSpaceForTheNextSegment() throws IOException {
        for (long size : new long[] {300, 500, 100_000}) {
            for (long segment : new long[] {1, 64, 200, 1_000}) {
                FakeVolume disk = new FakeVolume(size * MIB);
                Reserve reserve = new Reserve(disk, segment * MIB);
                settle(reserve);
                for (disk.others = 0; disk.others < disk.size; disk.others += 10 * MIB) {
                    boolean full = reserve.check(0).full();
                    assertThat(full || disk.usableBytes() >= segment * MIB)
                            .as("%d of %d MiB, segments of %d", disk.others / MIB, size, segment)
                            .isTrue();
                }
                settle(reserve);
                assertThat(disk.kept).isZero();
            }
        }
    }

    @Test
    void aReserveThatAQuotaDoesNotPermitIsGivenUp() throws IOException {
        FakeVolume disk = new FakeVolume(100_000 * MIB);
        disk.quota = 20 * MIB;
        Reserve reserve = new Reserve(disk, SEGMENT);
        assertThat(settle(reserve).full()).isFalse();
        assertThat(disk.kept).isZero();
        assertThat(disk.failures).isOne();
        disk.others = disk.size;
        assertThat(reserve.check(0).full()).isTrue();
    }

    @Test
    void aProgramThatWritesUntilTheDiskIsFullDoesNotGetTheReserve() throws IOException {
        FakeVolume disk = new FakeVolume(2_000 * MIB);
        Reserve reserve = new Reserve(disk, SEGMENT);
        settle(reserve);
        while (disk.usableBytes() > 0) {
            disk.others += Math.min(5 * MIB, disk.usableBytes());
            reserve.check(0);
        }

        assertThat(settle(reserve).exhausted()).isFalse();
        assertThat(disk.usableBytes()).isEqualTo(128 * MIB);
    }

    @Test
    void writesNeedRoomForASegmentOfEachLog() throws IOException {
        Reserve reserve = new Reserve(new FakeVolume(500 * MIB), SEGMENT);
        long ofOne = reserve.check(0).neededBytes();
        reserve.setLogCount(2);
        assertThat(reserve.check(0).neededBytes()).isEqualTo(ofOne + SEGMENT);
    }
}
