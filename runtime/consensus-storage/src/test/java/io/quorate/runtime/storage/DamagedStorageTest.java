package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.snapshot.SnapshotFormat;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A damaged storage knows all records that it had, or refuses its repair. */
class DamagedStorageTest {

    private static final StorageContext CONTEXT = WalNode.context(16 << 10);
    private static final int ALWAYS = Integer.MAX_VALUE;
    private static final String SEGMENT = WalFormat.segmentName(1);
    private static final String OUTLINES = "outline-" + WalFormat.hex(1);
    private static final List<Bytes> RECORDS = List.of(Bytes.utf8("1:a"), Bytes.utf8("2:b"), Bytes.utf8("3:c"));
    private static final List<Bytes> OUTLINED =
            RECORDS.stream().map(record -> record.slice(0, 2)).toList();
    private static final LogFormats FORMATS = (owner, notes) -> new TreeMap<>(Map.of(0, new Numbered()));

    /** A position, a colon and a command. */
    private static final class Numbered implements LogFormat {
        @Override
        public Bytes substitute(Bytes record, Substitution substitution) {
            return record.slice(0, 2).concat(substitution.of(record.get(0), 1, record.slice(2, record.size())));
        }

        @Override
        public List<Bytes> compact(List<Bytes> outlines, Optional<SnapshotInfo> snapshot) {
            return outlines;
        }
    }

    private final TestDisk disk = new TestDisk();

    @Test
    void everyFlippedByteOfAClosedLogCostsAtMostOneCommand() throws IOException {
        written().storage().close();
        for (int at = 0; at < 4 * WalFormat.SECTOR; at++) {
            try (DamagedStorage storage = damaged(disk.copy().flip(SEGMENT, at, 1))) {
                assertThat(storage.outlines(0)).isEqualTo(OUTLINED);
                assertThat(IntStream.rangeClosed(1, 3).filter(lsn -> !storage.isIntact(0, lsn)))
                        .hasSizeLessThan(2);
            }
        }
    }

    @Test
    void aRecordThatIsLostWithItsOutlineIsNotGuessed() {
        written().storage().close();
        for (int at = 0; at < disk.bytes(OUTLINES).length; at++) {
            assertRefused(disk.copy().without(SEGMENT).flip(OUTLINES, at, 1), "lost together with its outline");
        }
    }

    @Test
    void afterACrashTheEndOfTheLogMustBeIntact() throws IOException {
        written();
        assertRefused(disk.copy().without(SEGMENT), "later records may be lost");
        assertRefused(disk.copy().flip(SEGMENT, payloadOf(3), 1), "later records may be lost");
        assertRefused(
                disk.copy().replace(SEGMENT, Arrays.copyOf(disk.bytes(SEGMENT), 4 * WalFormat.SECTOR)),
                "later records may be lost");
        assertThat(damaged(disk.flip(SEGMENT, payloadOf(2), 1).without(WalFormat.segmentName(2)))
                        .outlines(0))
                .isEqualTo(OUTLINED);
    }

    @Test
    void aSegmentThatWasBegunIsMissedEvenIfThePowerTookItsOutlines() throws IOException {
        RepairableStorage storage = written();
        storage.syncOutlines();
        append(storage.storage(), Bytes.wrap(new byte[15 << 10]));
        assertRefused(afterPowerLoss().without(WalFormat.segmentName(2)), "later records may be lost");
    }

    @Test
    void anOutlineProvesTheSyncOfABatchWhoseMarkIsLost() throws IOException {
        written().syncOutlines();
        assertThatThrownBy(() -> open(afterPowerLoss().flip(SEGMENT, payloadOf(3), 1)))
                .hasMessageContaining("its outline shows");
    }

    @Test
    void withoutTheMarkADamagedLastBatchWithoutOutlineIsNotDropped() throws IOException {
        RepairableStorage storage = written();
        storage.syncOutlines();
        append(storage.storage(), Bytes.utf8("4:d"));

        assertRefused(
                afterPowerLoss().without(SyncedMark.NAME).flip(SEGMENT, 4 * WalFormat.SECTOR, 1),
                "no outline shows the end");
    }

    @Test
    void copiesDoNotCountAfterAWriterThatDidNotKeepThem() {
        written().storage().close();
        try (Storage plain = WalNode.open(disk).storage) {
            plain.putNote(0, Bytes.utf8("newer"));
        }
        assertRefused(disk.copy().without(SEGMENT), "a node without repair");
        assertThatThrownBy(() -> open(disk.flip("note-0", 0, 1)).storage().note(0))
                .hasMessageContaining("checksum");
    }

    @Test
    void aLogWithoutOutlinesGetsThemWhenItIsOpened() throws IOException {
        try (Storage plain = WalNode.open(disk).storage) {
            RECORDS.forEach(record -> append(plain, record));
        }
        open(disk).storage().close();
        assertThat(damaged(disk.without(SEGMENT)).outlines(0)).isEqualTo(OUTLINED);
    }

    @Test
    void aMetadataRecordThatIsLostWithTheSyncMarkerIsRestored() throws IOException {
        written().storage().close();
        assertThat(damaged(disk.without("note-0").without(SyncedMark.NAME)).note(0))
                .contains(Bytes.utf8("note"));
    }

    @Test
    void aMetadataRecordThatIsLostBeforeTheFirstAppendIsRestored() {
        open(disk).storage().putNote(0, Bytes.utf8("boots"));

        assertThat(open(disk.copy().without("note-0")).storage().note(0)).contains(Bytes.utf8("boots"));
    }

    @Test
    void aLostMetadataRecordWithADamagedCopyIsNoFirstStart() {
        written().storage().close();
        assertThatThrownBy(() -> open(disk.without("note-0").flip("copy-of-note-0", 0, 1)))
                .hasMessageContaining("its copy is damaged");
    }

    @Test
    void theScrubWritesTheOutlinesThatAFullDiskSkipped() throws IOException {
        RepairableStorage storage = written();
        disk.full = true;
        append(storage.storage(), Bytes.utf8("4:d"));
        disk.full = false;
        storage.scrub();
        storage.storage().close();
        assertThat(damaged(disk.without(SEGMENT)).outlines(0)).hasSize(4);
    }

    @Test
    void aRepairCanBeRepeatedWhereverThePowerGoes() throws IOException {
        written().storage().close();
        TestDisk counted = disk.without(SEGMENT).copy();
        repair(counted);
        for (int step = 0; step < counted.operations(); step++) {
            TestDisk dying = disk.copy().dieBefore(step);
            assertThatThrownBy(() -> repair(dying)).isInstanceOf(TestDisk.PowerLoss.class);
            for (TestDisk.Fate fate : TestDisk.Fate.values()) {
                TestDisk back = dying.afterCrash(fate, new Random(step));
                repair(back);
                assertThat(records(back)).isEqualTo(RECORDS);
            }
        }
    }

    @Test
    void outlinesWaitWhileNoFileCanBeOpened() throws IOException {
        RepairableStorage storage = written();
        storage.scrub();
        byte[] outlines = disk.bytes(OUTLINES);

        disk.lacksDescriptors = true;
        append(storage.storage(), Bytes.utf8("4:d"));
        storage.syncOutlines();
        assertThat(storage.lastLsn(0)).isEqualTo(4);

        disk.lacksDescriptors = false;
        storage.syncOutlines();
        assertThat(afterPowerLoss().bytes(OUTLINES)).isEqualTo(outlines);
        storage.scrub();
        storage.storage().close();
        assertThat(damaged(disk.without(SEGMENT)).outlines(0)).hasSize(4);
    }

    @Test
    void aFailedSyncOfOutlinesThatCannotBeRemovedIsNotLeftForLater() throws IOException {
        RepairableStorage storage = written();
        append(storage.storage(), Bytes.utf8("4:d"));
        disk.lacksRoomForMetadata = true;
        assertThatThrownBy(storage::syncOutlines).hasMessageContaining("neither synced nor");
    }

    @Test
    void everyUnreadableSectorOfAClosedLogIsRepaired() throws IOException {
        written().storage().close();
        for (int sector = 1; sector <= 6; sector++) {
            TestDisk bad = disk.copy().unreadable(SEGMENT, payloadOf(sector), ALWAYS);
            assertThatThrownBy(() -> open(bad)).hasMessageContainingAll("corrupt", SEGMENT, "Input/output error");
            for (int lsn = 1; lsn <= 3; lsn++) {
                assertThat(damaged(bad).isIntact(0, lsn)).isEqualTo(lsn != sector);
            }

            repair(bad);
            assertThat(records(bad)).isEqualTo(RECORDS);
        }
    }

    @Test
    void anUnreadableBatchIsNotTakenForATornOne() throws IOException {
        RepairableStorage storage = written();
        storage.syncOutlines();
        append(storage.storage(), Bytes.utf8("4:d"));
        TestDisk bad = afterPowerLoss().unreadable(SEGMENT, payloadOf(4), ALWAYS);

        assertRefused(bad, "later records may be lost");
        assertThatThrownBy(() -> open(bad)).hasMessageContainingAll("corrupt", SEGMENT);
    }

    @Test
    void theScrubTakesOnlyARepeatedReadErrorForDamage() throws IOException {
        RepairableStorage storage = written();
        disk.unreadable(SEGMENT, payloadOf(2), 1);
        assertThat(storage.scrub()).isEqualTo(4L * WalFormat.SECTOR);

        disk.unreadable(SEGMENT, payloadOf(2), 2);
        assertThatThrownBy(storage::scrub).hasMessageContainingAll("corrupt", SEGMENT);
    }

    @Test
    void anUnreadableSnapshotIsDamaged() throws IOException {
        try (Storage storage = written().storage();
                SnapshotStore.Draft draft = storage.snapshots(0).create(2, Bytes.EMPTY)) {
            draft.out().write(7);
            draft.publish();
        }
        String name = new SnapshotFormat.FileName(0, 2).toString();
        for (int at : List.of(0, disk.bytes(name).length - 1)) {
            SnapshotStore store = open(disk.copy().unreadable(name, at, ALWAYS)).snapshots(0);
            assertThat(store.isDamaged()).isTrue();
            assertThat(store.current().map(SnapshotInfo::position)).contains(2L);
        }
    }

    @Test
    void anUnreadableFileWithACopyCostsNothing() {
        written().storage().close();
        for (String name : List.of(Manifest.NAME, "note-0", "copy-of-note-0", SyncedMark.NAME, OUTLINES)) {
            TestDisk bad = disk.copy().unreadable(name, 0, ALWAYS);
            assertThat(records(bad)).as(name).isEqualTo(RECORDS);
            assertThat(bad.bytes("note-0")).isEqualTo(disk.bytes("note-0"));
        }
    }

    @Test
    void theNextStartRemovesTheLeftoversOfAnInterruptedRewrite() throws IOException {
        written().storage().close();
        TestDisk finished = disk.copy();
        repair(finished);
        int steps = finished.operations();
        open(finished);
        assertThat(finished.list()).hasSameSizeAs(disk.list()).doesNotContain(SEGMENT, OUTLINES);

        for (int step = 0; step < steps; step++) {
            TestDisk dying = disk.copy().dieBefore(step);
            assertThatThrownBy(() -> repair(dying)).isInstanceOf(TestDisk.PowerLoss.class);
            TestDisk back = dying.copy();

            assertThat(records(back)).isEqualTo(RECORDS);
            assertThat(List.of(disk.list(), finished.list())).contains(back.list());
        }
    }

    @Test
    void outlinesKeepTheirBytes() {
        written();
        assertThat(Bytes.wrap(disk.bytes(OUTLINES), 0, 50).toHex())
                .isEqualTo("514f4c31af52dae53200000000020000000400000100000000000000"
                        + "0000000003000000010000000000000002000000313a");
    }

    @Test
    void theScrubWritesACopyOnceTheDiskHasSpace() throws IOException {
        RepairableStorage storage = written();
        disk.without("copy-of-note-0").full = true;
        storage.scrub();
        assertThat(disk.list()).doesNotContain("copy-of-note-0");

        disk.full = false;
        storage.scrub();

        assertThat(disk.bytes("copy-of-note-0")).isEqualTo(disk.bytes("note-0"));
    }

    @Test
    void aPeerGetsNoRecordThatIsUnreadableOrAbsent() {
        RepairableStorage storage = written();
        disk.unreadable(SEGMENT, payloadOf(2), ALWAYS);

        assertThat(storage.record(0, 1)).contains(RECORDS.get(0));
        assertThat(storage.record(0, 2)).isEmpty();
        assertThat(storage.record(0, 4)).isEmpty();
    }

    @Test
    void anEngineWithoutALogFormatGetsNoRepair() {
        written().storage().close();

        assertThatThrownBy(() -> DamagedStorage.open(disk, CONTEXT, (owner, notes) -> new TreeMap<>()))
                .hasMessageContaining("its engine cannot repair a log");
    }

    @Test
    void aRecordThatBecomesUnreadableDuringTheRepairIsNotLeftEmpty() throws IOException {
        written().storage().close();
        DamagedStorage.Replacement remains = damaged(disk).remains(0);
        disk.unreadable(SEGMENT, payloadOf(2), ALWAYS);

        assertThatThrownBy(() -> remains.get(1)).hasMessageContaining("record 2 of log 0 cannot be read");
    }

    @Test
    void aViewShowsWhatIsLeftAndTakesNoWrites(@TempDir Path folder) throws IOException {
        written().storage().close();
        StorageContext context = copyTo(folder, disk.flip(SEGMENT, payloadOf(2), 1));

        try (Storage view = DamagedStorageView.open(context, FORMATS)) {
            ReplicaLog log = view.openLog(0, new WalNode.Log());
            assertThat(view.incarnation()).isEqualTo(WalNode.INCARNATION);
            assertThat(log.durableLsn()).isEqualTo(3);
            assertThat(log.read(3)).isEqualTo(RECORDS.get(2));
            assertThatThrownBy(() -> log.read(2)).hasMessageContaining("record 2 is damaged");
            assertThat(log.recordBytesMax()).isZero();
            List<ThrowingCallable> writes = List.of(
                    view::opening, () -> view.putNote(0, Bytes.EMPTY), () -> log.append(RECORDS), () -> log.release(2));
            writes.forEach(write -> assertThatThrownBy(write).hasMessageContaining("no engine can run"));
        }
    }

    @Test
    void thereIsNoViewOfALogWithAnUnknownEnd(@TempDir Path folder) throws IOException {
        written();
        StorageContext context = copyTo(folder, disk.without(SEGMENT));

        assertThatThrownBy(() -> DamagedStorageView.open(context, FORMATS))
                .hasMessageContaining("later records may be lost");
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsReported(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("log"));
        StorageContext context = WalNode.context(file, 1, "toy", 16 << 10);

        assertThatThrownBy(() -> RepairableStorage.open(context, FORMATS, what -> {}))
                .hasMessageContaining(file + " cannot be opened");
        assertThatThrownBy(() -> DamagedStorageView.open(context, FORMATS))
                .hasMessageContaining(file + " cannot be read");
        assertThatThrownBy(() -> new WalStorageProvider().openForTrial(context))
                .hasMessageContaining(file + " cannot be read");
    }

    @Test
    void noLogOpensWhileTheRecordThatNamesItsFormatIsUnreadable() {
        LogFormats fromNote = (owner, notes) ->
                notes.apply(0).isPresent() ? new TreeMap<>(Map.of(0, new Numbered())) : new TreeMap<>();
        written().storage().close();
        Storage storage = RepairableStorage.open(
                        disk, CONTEXT, Runnable::run, WalNode.INCARNATION, fromNote, what -> {})
                .storage();
        disk.unreadable("note-0", 0, ALWAYS);

        assertThatThrownBy(() -> storage.openLog(0, new WalNode.Log()))
                .hasMessageContaining("the log of group 0 cannot be opened");
    }

    private static StorageContext copyTo(Path folder, TestDisk disk) throws IOException {
        for (String name : disk.list()) {
            Files.write(folder.resolve(name), disk.bytes(name));
        }
        return WalNode.context(folder, 1, "toy", 16 << 10);
    }

    private static List<Bytes> records(TestDisk disk) {
        List<Bytes> found = new ArrayList<>();
        open(disk).storage().openLog(0, new WalNode.Log()).replay((lsn, record) -> found.add(record));
        return found;
    }

    private static void repair(TestDisk disk) throws IOException {
        DamagedStorage storage = damaged(disk);
        assertThat(storage.outlines(0)).isEqualTo(OUTLINED);
        storage.replace(Map.of(0, new DamagedStorage.Replacement() {
            @Override
            public int size() {
                return RECORDS.size();
            }

            @Override
            public Bytes get(int index) {
                return RECORDS.get(index);
            }
        }));
    }

    private RepairableStorage written() {
        RepairableStorage storage = open(disk);
        storage.storage().putNote(0, Bytes.utf8("note"));
        RECORDS.forEach(record -> append(storage.storage(), record));
        return storage;
    }

    private TestDisk afterPowerLoss() {
        return disk.afterCrash(TestDisk.Fate.LOST, new Random(1));
    }

    private static void append(Storage storage, Bytes record) {
        try (ReplicaLog log = storage.openLog(0, new WalNode.Log())) {
            log.append(List.of(record));
        }
    }

    private static int payloadOf(int lsn) {
        return lsn * WalFormat.SECTOR + WalFormat.BATCH_HEADER + WalFormat.RECORD_HEADER;
    }

    private static RepairableStorage open(TestDisk disk) {
        return RepairableStorage.open(disk, CONTEXT, Runnable::run, WalNode.INCARNATION, FORMATS, what -> {});
    }

    private static DamagedStorage damaged(TestDisk disk) throws IOException {
        return DamagedStorage.open(disk, CONTEXT, FORMATS);
    }

    private static void assertRefused(TestDisk disk, String why) {
        assertThatThrownBy(() -> damaged(disk)).hasMessageContainingAll("corrupt", why);
        assertThat(disk.operations()).as("changes").isZero();
    }
}
