package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.wal.WalFormat;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A shared log frees its old segments by copying the records of quiet groups. */
class RelocationTest {
    private static final Bytes LARGE = Bytes.utf8("x".repeat(20_000));

    private TestDisk disk = new TestDisk();
    private final ArrayDeque<Runnable> lane = new ArrayDeque<>();

    @Test
    void aRecordThatIsLargerThanTheNewSegmentsKeepsNoOthers() {
        SharedStorage before = open("64KiB");
        int quiet = before.allocate("toy");
        openLog(before, quiet).append(List.of(LARGE));
        runLane();

        assertThat(bytesAfterARestart("16KiB", quiet)).isLessThan(8L * LARGE.size());
        assertThat(bytesAfterARestart("64KiB", quiet)).isLessThanOrEqualTo(3 * (64 << 10));
    }

    @Test
    void aSegmentWithAnUnreadableRecordStaysAndTheLogGoesOn() {
        SharedStorage storage = open("64KiB");
        ReplicaLog quiet = openLog(storage, storage.allocate("toy"));
        quiet.append(List.of(Bytes.utf8("one")));
        runLane();
        String first = WalFormat.segmentName(1);
        disk.unreadable(
                first, WalFormat.FIRST_BATCH + WalFormat.BATCH_HEADER + WalFormat.RECORD_HEADER, Integer.MAX_VALUE);

        fillSegments(openLog(storage, storage.allocate("toy")));

        assertThat(storage.failure()).isEmpty();
        assertThat(disk.list()).contains(first);
    }

    @Test
    void aRecordThatMovesWhileItIsReadIsReadFromItsNewPlace() {
        SharedStorage storage = open("64KiB");
        ReplicaLog quiet = openLog(storage, storage.allocate("toy"));
        ReplicaLog busy = openLog(storage, storage.allocate("toy"));
        quiet.append(List.of(Bytes.utf8("one")));
        runLane();
        disk.closesDuringRead = () -> fillSegments(busy);

        assertThat(quiet.read(1)).isEqualTo(Bytes.utf8("one"));
        assertThat(disk.list()).doesNotContain(WalFormat.segmentName(1));
    }

    /** The size of the log after another group has written and released 600,000 bytes. */
    private long bytesAfterARestart(String segmentBytes, int quiet) {
        disk = disk.afterPowerLoss();
        SharedStorage storage = open(segmentBytes);
        storage.retainOnly(Set.of(quiet));
        ReplicaLog kept = openLog(storage, quiet);
        ReplicaLog busy = openLog(storage, storage.allocate("toy"));
        for (int i = 0; i < 3; i++) {
            fillSegments(busy);
        }
        assertThat(kept.read(1)).isEqualTo(LARGE);
        return storage.logBytes();
    }

    private void fillSegments(ReplicaLog log) {
        for (int i = 0; i < 20; i++) {
            long lsn = log.append(List.of(LARGE.slice(0, 10_000)));
            runLane();
            log.release(lsn);
            runLane();
        }
    }

    private void runLane() {
        while (!lane.isEmpty()) {
            lane.remove().run();
        }
    }

    private SharedStorage open(String segmentBytes) {
        StorageContext context = new StorageContext(
                new ClusterId("test"),
                NodeId.of(1),
                SharedStorage.OWNER,
                Path.of("nowhere"),
                Settings.of(new WalStorageProvider(), Map.of("segment_bytes", segmentBytes)));
        return new SharedStorage(RepairableStorage.open(
                disk,
                context,
                lane::add,
                new UUID(1, 1),
                SharedStorage.formats(engine -> Optional.empty()),
                repaired -> {}));
    }

    private static ReplicaLog openLog(SharedStorage storage, int number) {
        LogListener listener = new LogListener() {
            @Override
            public void durable(long lsn) {}

            @Override
            public void failed(ConsensusError error) {
                throw error.asException();
            }
        };
        ReplicaLog log = storage.storage().openLog(number, listener);
        log.replay((lsn, record) -> {});
        return log;
    }
}
