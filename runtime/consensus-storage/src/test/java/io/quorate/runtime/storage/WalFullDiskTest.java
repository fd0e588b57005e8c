package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A disk without room is no failure: what is there is used, and the rest waits. */
class WalFullDiskTest {

    private static final String RECORD = "x".repeat(5_000);

    /** Appends records until some of them wait for room, and returns how many there are. */
    private static long fill(WalNode node) {
        long last = 0;
        for (int i = 0; i < 10; i++) {
            last = node.log(0).append(RECORD);
            node.run();
        }
        assertThat(node.log(0).durableLsn()).isBetween(1L, last - 1);
        assertThat(node.log(0).failures).isEmpty();
        return last;
    }

    @Test
    void recordsWaitForFreeSpaceAndThenBecomeDurable() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        disk.full = true;
        long last = fill(node);
        long durable = node.log(0).durableLsn();
        node.passTime().run();
        assertThat(node.log(0).durableLsn()).isEqualTo(durable);
        disk.full = false;
        node.passTime().run();
        assertThat(node.log(0).durableLsn()).isEqualTo(last);
        assertThat(node.log(0).failures).isEmpty();
        assertThat(WalNode.open(disk.copy()).log(0).replay()).hasSize((int) last);
    }

    @Test
    void aRecordThatIsLargerThanASegmentWaitsForFreeSpace() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        node.log(0).append(RECORD);
        node.run();
        disk.full = true;
        node.log(0).append("x".repeat(50_000), RECORD);
        node.run().passTime().run();
        assertThat(node.log(0).durableLsn()).isEqualTo(1);

        disk.full = false;
        node.passTime().run();

        assertThat(node.log(0).failures).isEmpty();
        assertThat(WalNode.open(disk.afterPowerLoss()).log(0).replay()).hasSize(3);
    }

    /** The segment that is made in advance holds what comes after clients are refused. */
    @Test
    void aSpareSegmentIsLeftWhenTheDiskIsFull() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        node.log(0).append(RECORD);
        node.run();
        disk.full = true;
        fill(node);
        assertThat(node.log(0).durableLsn()).isGreaterThanOrEqualTo(5);
    }

    @Test
    void aLogThatIsClosedOnAFullDiskKeepsWhatItReportedAsDurable() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        disk.full = true;
        fill(node);
        long told = node.log(0).durableLsn();
        node.storage.close();
        for (TestDisk.Fate fate : TestDisk.Fate.values()) {
            TestDisk back = disk.afterCrash(fate, new Random(1));
            assertThat(WalNode.open(back).log(0).log.lastLsn()).isEqualTo(told);
        }
    }

    @Test
    void aLogOpensOnAFullDisk() {
        TestDisk disk = new TestDisk();
        WalNode first = WalNode.open(disk).run();
        first.log(0).append("one");
        first.run().storage.close();
        disk.full = true;
        WalNode second = WalNode.open(disk).run();
        second.log(0).append("two");
        second.run();
        assertThat(second.log(0).durableLsn()).isEqualTo(2);
    }

    @Test
    void segmentsThatCannotBeStruckOutAreRemovedLater() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        node.log(0).append(RECORD);
        node.run();
        disk.full = true;
        long last = fill(node);
        node.log(0).log.release(node.log(0).durableLsn());
        node.run();
        disk.full = false;
        node.passTime().run();
        assertThat(node.log(0).durableLsn()).isEqualTo(last);
        assertThat(disk.list()).doesNotContain(WalFormat.segmentName(1));
    }

    @Test
    void theOldMetadataRecordStaysUntilThereIsFreeSpace() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        node.storage.putNote(0, Bytes.utf8("old"));
        disk.full = true;
        assertThatThrownBy(() -> node.storage.putNote(0, Bytes.utf8("new")))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.DiskFull.class));
        assertThat(node.storage.note(0)).contains(Bytes.utf8("old"));
        disk.full = false;
        node.storage.putNote(0, Bytes.utf8("new"));
        assertThat(node.storage.note(0)).contains(Bytes.utf8("new"));
    }

    @Test
    void aDiskThatIsFullToTheLastByteStillTakesMetadataRecords() {
        TestDisk disk = new TestDisk();
        disk.ballastBytes = 64 << 10;
        WalNode first = WalNode.open(disk).run();
        first.storage.putNote(0, Bytes.utf8("boot 1"));
        first.storage.close();

        for (int boot = 2; boot < 10; boot++) {
            disk.capacity = disk.usedBytes();
            WalNode next = WalNode.open(disk).run();
            next.storage.putNote(0, Bytes.utf8("boot " + boot));
            assertThat(next.storage.note(0)).contains(Bytes.utf8("boot " + boot));
            next.storage.close();
        }
        assertThatThrownBy(() -> WalNode.open(disk).storage.putNote(0, Bytes.wrap(new byte[100_000])))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        e -> assertThat(e.error()).isInstanceOf(ConsensusError.DiskFull.class));
    }

    /** As under a quota, the disk reports free space all the time. */
    @Test
    void aMissingSpareSegmentIsReportedUntilItCanBeCreated() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        assertThat(node.storage.lacksSpace()).isFalse();
        disk.full = true;
        node.log(0).append(RECORD);
        assertThat(node.run().storage.lacksSpace()).isTrue();
        assertThat(node.run().storage.lacksSpace()).isTrue();
        disk.full = false;
        assertThat(node.run().storage.lacksSpace()).isFalse();
    }

    @Test
    void recordsWaitForAFileDescriptor() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        disk.lacksDescriptors = true;
        long last = fill(node);
        assertThat(node.storage.lacksSpace()).isFalse();
        disk.lacksDescriptors = false;
        node.passTime().run();
        assertThat(node.log(0).durableLsn()).isEqualTo(last);
        assertThat(WalNode.open(disk.copy()).log(0).replay()).hasSize((int) last);
    }

    @Test
    void aSmallSnapshotFitsWhereItsLargePredecessorWouldNot() throws IOException {
        TestDisk disk = new TestDisk();
        SnapshotStore store = WalNode.open(disk).run().storage.snapshots(0);
        publish(store, 1, 40_000);
        disk.spareBytes = 30_000;
        assertThatThrownBy(() -> publish(store, 2, 40_000)).isInstanceOf(DiskFullException.class);
        publish(store, 3, 1_000);
        assertThat(store.current().orElseThrow().position()).isEqualTo(3);
    }

    private static void publish(SnapshotStore store, long position, int bytes) throws IOException {
        try (SnapshotStore.Draft draft = store.create(position, Bytes.EMPTY)) {
            draft.out().write(new byte[bytes]);
            draft.publish();
        }
    }

    @Test
    void theEndOfTheLastSegmentThatFitsIsReportedBeforeRecordsWait() {
        TestDisk disk = new TestDisk();
        WalNode node = WalNode.open(disk).run();
        disk.freeBytes = 0;
        int records = 0;
        while (!node.storage.lacksSpace()) {
            node.log(0).append("x");
            node.run();
            assertThat(node.log(0).durableLsn()).isEqualTo(++records);
        }
        assertThat(records).isGreaterThan(10);

        disk.freeBytes = Long.MAX_VALUE;
        node.storage.lacksSpace();
        assertThat(node.run().storage.lacksSpace()).isFalse();
    }
}
