package io.quorate.runtime.storage.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotStore;
import io.quorate.api.SnapshotStore.Draft;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.WalNode;
import io.quorate.runtime.storage.wal.SyncedMark.Mark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The log stops where going on would lose records, or acknowledge what is not durable. */
class WalInvariantsTest {

    private static final UUID INCARNATION = WalNode.INCARNATION;
    private static final int SIZE = 16 << 10;

    private final TestDisk disk = new TestDisk();

    private static void violates(String rule, ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(InvariantViolation.class).hasMessageContaining(rule);
    }

    private Segment segment(long number) throws IOException {
        return Segment.create(disk, INCARNATION, number, SIZE);
    }

    @Test
    void aDiskThatWritesOnlyAPartIsNotBelieved() {
        WalNode node = WalNode.open(disk).run();
        disk.leavesOut = 8;
        node.log(0).append("one");
        assertThatThrownBy(node::run).hasMessageContaining("the disk left out 8 bytes");
        disk.leavesOut = 0;
        node.run();
        assertThat(node.log(0).durable).isEmpty();
        assertThat(node.log(0).failures).hasSize(1);
    }

    @Test
    void recordsBecomeDurableInTheirOrder() throws IOException {
        Segment segment = segment(1);
        GroupLog log = new GroupLog(0, 1);
        log.append(List.of(Bytes.utf8("one"), Bytes.utf8("two")));
        violates("record 2 is synced, after record 0", () -> log.durable(2, 1, segment, 536));
        log.durable(1, 1, segment, 536);
        assertThat(log.durableLsn()).isEqualTo(1);
    }

    @Test
    void noRecordIsReadInThePlaceOfAnother() throws IOException {
        RecordIndex index = new RecordIndex();
        index.add(5, segment(1), 536, 10);
        violates("record 4 is looked up", () -> index.get(4));
        violates("record 6 is looked up", () -> index.get(6));
        violates("record 7 is added after record 5", () -> index.add(7, segment(1), 600, 10));
    }

    @Test
    void aRecordThatMovesLeavesItsNeighborsInPlace() throws IOException {
        Segment old = segment(1);
        Segment newer = segment(2);
        RecordIndex index = new RecordIndex();
        for (int lsn = 1; lsn <= 4; lsn++) {
            index.add(lsn, old, 600L * lsn, lsn);
        }
        long bytes = index.bytes();

        index.place(3, newer, 536, 3);

        assertThat(LongStream.rangeClosed(1, 4).mapToObj(index::get))
                .containsExactly(
                        new RecordIndex.Entry(old, 600, 1),
                        new RecordIndex.Entry(old, 1200, 2),
                        new RecordIndex.Entry(newer, 536, 3),
                        new RecordIndex.Entry(old, 2400, 4));
        assertThat(index.bytes()).isEqualTo(bytes);
    }

    @Test
    void headersAndOtherFilesBytesAreNeverWrittenOver() throws IOException {
        Segment segment = segment(1);
        ByteBuffer sector = WalFormat.allocate(WalFormat.SECTOR);
        violates("bytes 0 to 512 of segment 1", () -> segment.write(0, sector));
        violates("which has 16384", () -> segment.write(SIZE - 1, sector));
        violates("bytes 100 to 600 of segment 1", () -> segment.writeZeros(100, 600));
    }

    @Test
    void theMarkNeverGoesBack() throws IOException {
        SyncedMark mark = SyncedMark.create(disk, INCARNATION);
        mark.advance(new Mark(2, 1_024, 7));
        violates("the mark goes back from batch 7", () -> mark.advance(new Mark(2, 1_024, 6)));
        violates("the mark goes back from batch 7", () -> mark.advance(new Mark(2, 512, 8)));
        violates("the mark goes back from batch 7", () -> mark.advance(new Mark(1, 2_048, 8)));
        mark.advance(new Mark(2, 1_536, 8));
    }

    @Test
    void noRecordIsWrittenThatAReaderWouldTakeForDamaged() throws IOException {
        Segment segment = segment(1);
        WalBatchWriter writer = new WalBatchWriter();
        violates("batch 0", () -> writer.begin(segment, 512, 0));
        writer.begin(segment, 512, 1);
        violates("record 9 of group 3", () -> writer.add(3, 9, Bytes.EMPTY));
    }

    @Test
    void releasedRecordsStayReleased() {
        Manifest manifest = Manifest.initial(Identity.of(WalNode.context(SIZE), INCARNATION))
                .withSegment(1);
        TreeMap<Integer, Long> released = new TreeMap<>();
        released.put(0, 10L);
        Manifest later = manifest.withSegment(2).withReleased(2, released);
        violates("the log begins with segment 2", () -> later.withReleased(1, released));
        violates("segment 4 is created after segment 2", () -> later.withSegment(4));
        released.put(0, 9L);
        violates("group 0 had released its records below 10", () -> later.withReleased(2, released));
        released.clear();
        violates("group 0 had released", () -> later.withReleased(2, released));
    }

    @Test
    void anOlderSnapshotNeverReplacesANewerOne() throws IOException {
        SnapshotStore store = WalNode.open(disk).storage.snapshots(0);
        store.create(9, Bytes.EMPTY).publish();
        try (Draft older = store.create(8, Bytes.EMPTY)) {
            violates("a snapshot at position 8 is to replace one at 9", older::publish);
        }
        assertThat(store.current().orElseThrow().position()).isEqualTo(9);
    }
}
