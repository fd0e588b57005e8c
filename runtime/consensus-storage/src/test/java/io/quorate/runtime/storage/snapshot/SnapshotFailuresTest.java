package io.quorate.runtime.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore.Draft;
import io.quorate.api.SnapshotStore.Held;
import io.quorate.api.internal.Shortage;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.wal.Redundancy;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a failing disk or a wrong call leaves of a snapshot that is stored as a stream. */
class SnapshotFailuresTest {
    private static final int PROGRESS_BYTES = 8 << 20;
    private static final SnapshotInfo LARGE = new SnapshotInfo(1, Bytes.EMPTY, 2 * PROGRESS_BYTES, 0);

    private final TestDisk disk = new TestDisk();
    private final FileSnapshotStore store = storeOn(disk);

    private static FileSnapshotStore storeOn(TestDisk disk) {
        return FileSnapshotStore.empty(disk, 0, Redundancy.NONE);
    }

    private static SnapshotInfo take(FileSnapshotStore store, long position) throws IOException {
        try (Draft draft = store.create(position, Bytes.EMPTY)) {
            draft.out().write(new byte[100]);
            return draft.publish();
        }
    }

    private Draft received(SnapshotInfo info, int bytes) throws IOException {
        Draft draft = store.receive(info);
        draft.out().write(new byte[bytes]);
        draft.out().flush();
        return draft;
    }

    private Draft receivedWhole() throws IOException {
        return received(take(storeOn(new TestDisk()), 1), 100);
    }

    @Test
    void aReceptionWhoseNameCannotBeSyncedIsRemoved() throws IOException {
        Draft draft = store.receive(LARGE);
        disk.failAt(0);

        assertThatThrownBy(() -> draft.out().write(1)).hasMessage("injected");

        assertThat(disk.list()).isEmpty();
        assertThatThrownBy(draft::publish).hasMessageContaining("already published or closed");
    }

    @Test
    void aLongReceptionResumesAfterItsProcessWasKilled() throws IOException {
        received(LARGE, PROGRESS_BYTES);

        assertThat(storeOn(disk.copy()).receive(LARGE).size()).isEqualTo(PROGRESS_BYTES);
    }

    @Test
    void aReceptionDoesNotResumeBehindAFailedSync() throws IOException {
        Draft draft = received(LARGE, PROGRESS_BYTES - 1);
        disk.failAt(1);

        assertThatThrownBy(() -> draft.out().write(1)).hasMessage("injected");

        assertThat(store.receive(LARGE).size()).isZero();
    }

    @Test
    void aReceptionThatCannotBeSyncedIsNeverPublished() throws IOException {
        Draft draft = receivedWhole();
        disk.failAt(0);

        assertThatThrownBy(draft::publish).hasMessage("injected");

        assertThatThrownBy(draft::publish).isInstanceOf(IOException.class);
        assertThat(store.current()).isEmpty();
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void aReceptionThatCannotBeKeptIsRemoved() throws IOException {
        for (int step = 0; step < 3; step++) {
            Draft draft = received(LARGE, 10);
            disk.failAt(step);

            assertThatThrownBy(draft::close).isInstanceOf(UncheckedIOException.class);

            assertThat(disk.list()).as("step %d", step).isEmpty();
        }
    }

    @Test
    void closingTheStoreKeepsAReception() throws IOException {
        received(LARGE, 10);

        store.close();

        assertThat(storeOn(disk.afterPowerLoss()).receive(LARGE).size()).isEqualTo(10);
    }

    @Test
    void aStoreClosesEvenIfItsReceptionCannotBeKept() throws IOException {
        received(LARGE, 10);
        disk.failAt(0);

        store.close();

        assertThatThrownBy(() -> take(store, 1)).hasMessage("the storage is closed");
    }

    @Test
    void aFailedRemovalDoesNotHideThatTheDiskIsFull() throws IOException {
        Draft draft = receivedWhole();
        disk.lacksRoomForMetadata = true;
        disk.spareBytes = 0;

        assertThatThrownBy(draft::publish)
                .hasMessage("no room for a sync")
                .satisfies(full -> assertThat(full.getSuppressed()).hasSize(1));
        assertThatThrownBy(() -> store.receive(LARGE))
                .hasMessageContaining("has space for 0 bytes")
                .matches(Shortage::isDiskFull)
                .satisfies(full -> assertThat(full.getSuppressed()).hasSize(1));
    }

    @Test
    void aDraftThatCannotBeRemovedSaysSo() throws IOException {
        List<Draft> drafts = List.of(store.create(1, Bytes.EMPTY), store.receive(LARGE));
        disk.lacksRoomForMetadata = true;

        for (Draft draft : drafts) {
            assertThatThrownBy(draft::discard).isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void aReplacedSnapshotThatCannotBeRemovedStaysUntilTheNextStart() throws IOException {
        take(store, 1);
        String old = disk.list().get(0);
        disk.beforeNameChanges = name -> disk.lacksRoomForMetadata = name.equals(old);

        SnapshotInfo newer = take(store, 2);

        assertThat(store.current()).contains(newer);
        assertThat(disk.list()).contains(old);
        TestDisk back = disk.afterPowerLoss();
        SnapshotStores.openAll(back, Redundancy.NONE).firstEntry().getValue().removeLeftovers();
        assertThat(back.list()).hasSize(1).doesNotContain(old);
    }

    @Test
    void closingTheStreamOfADraftReportsAFailedWriteOnce() throws IOException {
        try (Draft draft = store.create(1, Bytes.EMPTY)) {
            OutputStream out = draft.out();
            out.write(1);
            disk.failAt(0);

            assertThatThrownBy(out::close).hasMessage("injected");

            out.close();
            assertThatThrownBy(draft::publish).hasMessageContaining("could not be written");
        }
    }

    @Test
    void aSnapshotThatNoStartCouldReadIsRefused() throws IOException {
        assertThatThrownBy(() -> take(store, 0)).hasMessage("snapshot position 0 is below 1");
        SnapshotInfo huge = new SnapshotInfo(1, Bytes.wrap(new byte[(16 << 20) + 1]), 0, 0);
        assertThatThrownBy(() -> store.receive(huge)).hasMessageContaining("is too large");

        assertThat(disk.list()).isEmpty();
    }

    @Test
    void aWrongReadIsNoDamage() throws IOException {
        SnapshotInfo info = take(store, 1);
        Held held = store.hold(info);
        InputStream in = store.open(info);
        assertThat(in.read()).isZero();

        assertThatThrownBy(() -> held.read(101, 1)).hasMessageEndingWith("a snapshot of 100");
        assertThatThrownBy(() -> held.read(-1, 1)).hasMessageEndingWith("a snapshot of 100");
        held.close();
        in.close();
        assertThatThrownBy(() -> held.read(0, 1)).hasMessageEndingWith("is closed");
        assertThatThrownBy(in::read).hasMessageEndingWith("is closed");

        assertThat(store.isDamaged()).isFalse();
    }

    @Test
    void aRemovedSnapshotGetsNoNewReader() throws IOException {
        take(store, 1);
        PublishedSnapshot replaced = store.toCheck().orElseThrow();
        take(store, 2);

        assertThatThrownBy(replaced::retain).hasMessageEndingWith("is no longer there");
    }

    @Test
    void aScrubThatLacksFileDescriptorsFindsNoDamage() throws IOException {
        take(store, 1);
        disk.lacksDescriptors = true;

        assertThat(new SnapshotScrub(disk, () -> List.of(store)).step()).isZero();

        assertThat(store.isDamaged()).isFalse();
    }
}
