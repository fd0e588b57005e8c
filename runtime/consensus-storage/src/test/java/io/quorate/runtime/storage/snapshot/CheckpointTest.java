package io.quorate.runtime.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.Checkpoint;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.FileDisk;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.TextCheckpoints;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.support.StateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots that are stored as copies of files. */
class CheckpointTest {

    private static final Redundancy REPAIRABLE = new Redundancy() {
        @Override
        public boolean isKept() {
            return true;
        }
    };

    @TempDir
    Path originals;

    @TempDir
    Path directory;

    private final List<FileSnapshotStore> opened = new ArrayList<>();

    private record State(long position, List<Checkpoint.Part> files) implements StateSnapshot {
        @Override
        public Optional<Checkpoint> checkpoint() {
            return Optional.of(new Checkpoint(new TextCheckpoints(), files));
        }

        @Override
        public void writeTo(OutputStream out) {
            throw new AssertionError("a checkpoint is not written as a stream");
        }

        @Override
        public void close() {}
    }

    @AfterEach
    void close() throws IOException {
        SnapshotStores.closeAll(opened);
    }

    private FileSnapshotStore open(Disk disk) throws IOException {
        FileSnapshotStore store =
                SnapshotStores.openAll(disk, REPAIRABLE).getOrDefault(0, FileSnapshotStore.empty(disk, 0, REPAIRABLE));
        opened.add(store);
        store.removeLeftovers();
        return store;
    }

    /** An immutable file that holds its name 1,000 times. */
    private Checkpoint.Part file(String name) throws IOException {
        Path path = Files.writeString(originals.resolve(name), name.repeat(1_000));
        return new Checkpoint.Part(path, Files.size(path), true);
    }

    /** Returns the thousands of bytes that were written. */
    private static long take(SnapshotStore store, long position, Checkpoint.Part... files) throws IOException {
        try (SnapshotStore.Draft draft = store.create(position, Bytes.utf8("header"))) {
            assertThat(draft.addCheckpoint(new State(position, List.of(files)), () -> false))
                    .isTrue();
            draft.publish();
            return draft.size() / 1_000;
        }
    }

    private static String read(SnapshotStore store, SnapshotInfo info) throws IOException {
        try (InputStream in = store.open(info)) {
            return Bytes.wrap(in.readAllBytes()).toUtf8();
        }
    }

    private static String read(SnapshotStore store) throws IOException {
        return read(store, store.current().orElseThrow());
    }

    private static List<String> copies(Disk disk) throws IOException {
        return disk.list().stream()
                .filter(name -> CheckpointFiles.groupOf(name).isPresent())
                .toList();
    }

    @Test
    void onlyNewAndMutableFilesAreCopiedAlsoAfterARestart() throws IOException {
        Disk disk = FileDisk.in(directory);
        Checkpoint.Part kept = file("a");
        Checkpoint.Part mutable = new Checkpoint.Part(file("mm").path(), 1_000, false);
        assertThat(take(open(disk), 1, kept, file("b"), mutable)).isEqualTo(3);

        FileSnapshotStore store = open(disk);
        assertThat(take(store, 2, kept, file("c"), mutable)).isEqualTo(2);

        assertThat(read(store)).isEqualTo("a".repeat(1_000) + "c".repeat(1_000) + "m".repeat(1_000));
        assertThat(copies(disk)).hasSize(3);
    }

    @Test
    void anotherFileOfTheSameNameAndSizeIsCopiedAndTheOriginalIsNotNeeded() throws IOException {
        FileSnapshotStore store = open(FileDisk.in(directory));
        Checkpoint.Part part = file("a");
        take(store, 1, part);
        Files.writeString(part.path(), "z".repeat(1_000));
        Files.setLastModifiedTime(part.path(), FileTime.fromMillis(0));
        assertThat(read(store)).isEqualTo("a".repeat(1_000));

        take(store, 2, part);

        assertThat(read(store)).isEqualTo("z".repeat(1_000));
    }

    @Test
    void aDamagedOriginalDoesNotReplaceTheSnapshot() throws IOException {
        Disk disk = FileDisk.in(directory);
        FileSnapshotStore store = open(disk);
        take(store, 1, file("a"));

        try (SnapshotStore.Draft draft = store.create(2, Bytes.EMPTY)) {
            assertThat(draft.addCheckpoint(new State(2, List.of(file(TextCheckpoints.DAMAGED))), () -> false))
                    .isFalse();
            assertThat(draft.size()).isZero();
        }

        assertThat(read(store)).isEqualTo("a".repeat(1_000));
        assertThat(disk.list()).hasSize(2);
    }

    @Test
    void aPowerLossAtAnyStepLeavesOneCompleteSnapshot() throws IOException {
        TestDisk first = new TestDisk();
        Checkpoint.Part kept = file("a");
        take(open(first), 1, kept, file("b"));
        boolean isDone = false;
        for (int step = 0; !isDone; step++) {
            TestDisk disk = first.copy();
            FileSnapshotStore store =
                    SnapshotStores.openAll(disk, REPAIRABLE).firstEntry().getValue();
            disk.dieBefore(step);
            isDone = catchThrowable(() -> take(store, 2, kept, file("c"), file("d"))) == null;
            for (TestDisk.Fate fate : TestDisk.Fate.values()) {
                TestDisk back = disk.afterCrash(fate, new Random(step));
                FileSnapshotStore found = open(back);
                long position = found.current().orElseThrow().position();
                assertThat(found.isDamaged()).as("step %d, %s", step, fate).isFalse();
                assertThat(position).isBetween(isDone ? 2L : 1L, 2L);
                assertThat(copies(back)).hasSize((int) position + 1);
            }
        }
    }

    @Test
    void aDamagedOrLostCopyIsFoundAtTheStartAndNotSharedAgain() throws IOException {
        TestDisk disk = new TestDisk();
        Checkpoint.Part[] files = {file("a"), file("b")};
        take(open(disk), 1, files);
        String copy = copies(disk).get(1);

        for (TestDisk damaged :
                List.of(disk.copy().flip(copy, 500, 1), disk.copy().without(copy))) {
            assertThatThrownBy(() -> SnapshotStores.openAll(damaged, Redundancy.NONE))
                    .hasMessageContaining(copy);
            FileSnapshotStore store = open(damaged);
            assertThat(store.isDamaged()).isTrue();
            assertThat(take(store, 1, files)).isEqualTo(2);
            assertThat(store.isDamaged()).isFalse();
        }
    }

    @Test
    void theScrubFindsADamagedCopyThatLaterSnapshotsShare() throws IOException {
        TestDisk disk = new TestDisk();
        FileSnapshotStore store = open(disk);
        SnapshotScrub scrub = new SnapshotScrub(disk, () -> List.of(store));
        Checkpoint.Part kept = file("a");
        take(store, 1, kept);
        scrub.step();
        assertThat(store.isDamaged()).isFalse();
        disk.flip(copies(disk).get(0), 7, 1);

        try (SnapshotStore.Draft draft = store.create(2, Bytes.EMPTY)) {
            draft.addCheckpoint(new State(2, List.of(kept, file("b"))), () -> false);
            scrub.step();
            draft.publish();
        }

        assertThat(store.isDamaged()).isTrue();
    }

    @Test
    void aPeerGetsAnExportWhichEndsWithItsSnapshot() throws IOException {
        Disk disk = FileDisk.in(directory);
        FileSnapshotStore store = open(disk);
        take(store, 1, file("a"), file("b"));
        assertThat(store.isExporting()).isFalse();
        assertThatThrownBy(() -> store.read(store.current().orElseThrow(), 0, 10))
                .hasMessageContaining("must be exported");

        await(() -> store.transferable().isPresent());

        SnapshotInfo stream = store.transferable().orElseThrow();
        assertThat(store.isExporting()).isTrue();
        assertThat(store.read(stream, 999, 2).toUtf8()).isEqualTo("ab");
        SnapshotStore peer = open(new TestDisk());
        try (SnapshotStore.Draft draft = peer.receive(stream);
                InputStream in = store.open(stream)) {
            take(store, 2, file("c"));
            in.transferTo(draft.out());
            draft.publish();
        }
        assertThat(read(peer)).isEqualTo("a".repeat(1_000) + "b".repeat(1_000));
        assertThat(store.isExporting()).isFalse();
        store.close();
        assertThat(disk.list()).hasSize(2);
    }

    @Test
    void anExportThatMeetsDamageOffersNothingAndMarksTheSnapshot() throws IOException {
        Disk disk = FileDisk.in(directory);
        FileSnapshotStore store = open(disk);
        take(store, 1, file("a"), file("b"));
        disk.remove(copies(disk).get(1));

        assertThatThrownBy(() -> read(store)).hasMessageContaining("cannot be read");
        assertThat(store.transferable()).isEmpty();
        await(store::isDamaged);

        assertThat(store.transferable()).isEmpty();
        assertThat(store.isExporting()).isFalse();
    }

    @Test
    void anyReaderFindsDamageThatTheFormatMissesAndTheNextCheckpointIsSound() throws IOException {
        FileSnapshotStore store = open(FileDisk.in(directory));
        Checkpoint.Part[] files = {file("a"), file("b")};
        take(store, 1, files);
        Path copy = directory.resolve(copies(FileDisk.in(directory)).get(1));
        Files.writeString(copy, "x".repeat(1_000));

        assertThatThrownBy(() -> read(store)).hasMessageContaining(copy.toString());

        assertThat(store.isDamaged()).isTrue();
        take(store, 2, files);
        assertThat(read(store)).isEqualTo("a".repeat(1_000) + "b".repeat(1_000));
        assertThat(store.isDamaged()).isFalse();
    }

    @Test
    void damageInAReplacedCheckpointCountsIfTheCurrentOneSharesTheFile() throws IOException {
        FileSnapshotStore store = open(FileDisk.in(directory));
        Checkpoint.Part kept = file("a");
        take(store, 1, kept);
        PublishedSnapshot replaced = store.toCheck().orElseThrow();
        replaced.retain();
        take(store, 2, kept);
        Files.writeString(directory.resolve(copies(FileDisk.in(directory)).get(0)), "x");

        assertThatThrownBy(() -> CheckpointExport.write(store, replaced, OutputStream.nullOutputStream()))
                .hasMessageContaining("is damaged");

        assertThat(store.isDamaged()).isTrue();
    }

    @Test
    void aDamagedExportIsWrittenAgain() throws IOException {
        Disk disk = FileDisk.in(directory);
        FileSnapshotStore store = open(disk);
        take(store, 1, file("a"));
        await(() -> store.transferable().isPresent());
        SnapshotInfo stream = store.transferable().orElseThrow();
        for (String name : disk.list()) {
            if (name.endsWith(AtomicFile.TEMPORARY_SUFFIX)) {
                Files.write(directory.resolve(name), new byte[10_000]);
            }
        }

        assertThatThrownBy(() -> read(store, stream)).hasMessageContaining("checksum is wrong");

        await(() -> store.transferable().isPresent());
        assertThat(read(store, stream)).isEqualTo("a".repeat(1_000));
        assertThat(store.isDamaged()).isFalse();
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited in vain").isLessThan(deadline);
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void aCheckpointThatDoesNotFitGivesWayToAStream() throws IOException {
        TestDisk disk = new TestDisk();
        disk.spareBytes = 500;
        try (SnapshotStore.Draft draft = open(disk).create(1, Bytes.EMPTY)) {
            assertThat(draft.addCheckpoint(new State(1, List.of(file("a"))), () -> false))
                    .isFalse();
            draft.out().write(new byte[100]);
            assertThat(draft.publish().size()).isEqualTo(100);
        }
    }

    private static Disk replacing(Disk disk, String name, Callable<Object> replacement) {
        InvocationHandler handler = (proxy, method, arguments) ->
                method.getName().equals(name) ? replacement.call() : method.invoke(disk, arguments);
        return (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, handler);
    }

    @Test
    void aFullDiskExportsWithoutAFile() throws IOException {
        Disk disk = FileDisk.in(directory);
        take(open(disk), 1, file("a"), file("b"));
        FileSnapshotStore store = open(replacing(disk, "spareBytes", () -> 0L));
        int files = disk.list().size();

        await(() -> store.transferable().isPresent());

        assertThat(disk.list()).hasSize(files);
        try (SnapshotStore.Held held = store.hold(store.transferable().orElseThrow())) {
            assertThat(held.read(999, 2).toUtf8()).isEqualTo("ab");
            assertThat(held.read(0, 3_000).toUtf8()).isEqualTo("a".repeat(1_000) + "b".repeat(1_000));
        }
    }

    @Test
    void aCopyThatIsCancelledOrTooShortLeavesNothing() throws IOException {
        TestDisk disk = new TestDisk();
        FileSnapshotStore store = open(disk);
        Checkpoint.Part part = file("a");

        assertThatThrownBy(() -> take(store, 1, new Checkpoint.Part(part.path(), 1_001, true)))
                .hasMessageContaining("has fewer than 1001 bytes");
        try (SnapshotStore.Draft draft = store.create(1, Bytes.EMPTY)) {
            assertThatThrownBy(() -> draft.addCheckpoint(new State(1, List.of(part)), () -> true))
                    .hasMessageContaining("cancelled");
        }

        assertThat(disk.list()).isEmpty();
    }

    @Test
    void aCopyThatCannotBeRemovedStaysUntilTheNextStart() throws IOException {
        TestDisk disk = new TestDisk();
        FileSnapshotStore store = open(disk);
        take(store, 1, file("a"), file("b"));
        String stuck = copies(disk).get(0);
        disk.beforeNameChanges = name -> disk.lacksRoomForMetadata = name.equals(stuck);

        take(store, 2, file("c"));

        assertThat(copies(disk)).hasSize(2).contains(stuck);
        TestDisk back = disk.copy();
        open(back);
        assertThat(copies(back)).hasSize(1).doesNotContain(stuck);
    }

    @ParameterizedTest
    @ValueSource(strings = {"changed", "cut", "lost"})
    void aReaderOfTheFilesReportsTheirDamage(String damage) throws IOException {
        Disk disk = FileDisk.in(directory);
        FileSnapshotStore store = open(disk);
        take(store, 1, file("a"));
        Path copy = directory.resolve(copies(disk).get(0));
        switch (damage) {
            case "changed" -> Files.writeString(copy, "x".repeat(1_000));
            case "cut" -> Files.writeString(copy, "a");
            default -> Files.delete(copy);
        }

        try (StateFiles state = store.checkpoint(store.current().orElseThrow()).orElseThrow()) {
            StateFiles.Content content = state.files().get(0).content();
            assertThatThrownBy(() -> content.writeTo(OutputStream.nullOutputStream()))
                    .hasMessageContaining("is damaged in " + copy);
        }

        assertThat(store.isDamaged()).isTrue();
    }

    @Test
    void anExportVerifiesTheFilesThatItsStreamHasNotReached() throws IOException {
        Disk disk = FileDisk.in(directory);
        FileSnapshotStore store = open(disk);
        take(store, 1, file("a"), file("b"));
        Files.writeString(directory.resolve(copies(disk).get(1)), "");

        assertThatThrownBy(() -> read(store)).hasMessageContaining("is damaged");

        assertThat(store.isDamaged()).isTrue();
    }

    @Test
    void theScrubReadsALargeCopyInSeveralSteps() throws IOException {
        Disk disk = FileDisk.in(directory);
        FileSnapshotStore store = open(disk);
        Path large = Files.write(originals.resolve("a"), new byte[(32 << 20) + 1]);
        take(store, 1, new Checkpoint.Part(large, Files.size(large), true), file("b"));
        Files.writeString(directory.resolve(copies(disk).get(1)), "x".repeat(1_000));
        SnapshotScrub scrub = new SnapshotScrub(disk, () -> List.of(store));

        scrub.step();
        assertThat(store.isDamaged()).isFalse();

        assertThat(scrub.step()).isLessThan(2_000);
        assertThat(store.isDamaged()).isTrue();
    }

    @Test
    void theCopiesOfAnUnfinishedFirstCheckpointAreRemovedAtTheStart() throws IOException {
        TestDisk disk = new TestDisk();
        try (SnapshotStore.Draft draft = open(disk).create(1, Bytes.EMPTY)) {
            draft.addCheckpoint(new State(1, List.of(file("a"))), () -> false);
            TestDisk back = disk.afterPowerLoss();
            assertThat(copies(back)).hasSize(1);

            assertThat(open(back).current()).isEmpty();

            assertThat(copies(back)).isEmpty();
        }
    }

    @Test
    void aCheckpointCannotBeReadFromADiskWithoutPaths() throws IOException {
        Disk disk = FileDisk.in(directory);
        take(open(disk), 1, file("a"));
        FileSnapshotStore store = open(replacing(disk, "location", Optional::empty));

        assertThatThrownBy(() -> read(store)).hasMessageContaining("keeps no checkpoints");

        assertThat(store.isDamaged()).isFalse();
    }

    @Test
    void anInterruptEndsTheWaitForAnExportAndStaysSet() throws IOException {
        CountDownLatch removal = new CountDownLatch(1);
        FileSnapshotStore store =
                open(replacing(FileDisk.in(directory), "remove", () -> removal.await(1, TimeUnit.MINUTES)));
        take(store, 1, file("a"));
        await(() -> store.transferable().isPresent());

        Thread.currentThread().interrupt();
        store.close();
        boolean isInterrupted = Thread.interrupted();
        removal.countDown();

        assertThat(isInterrupted).isTrue();
    }
}
