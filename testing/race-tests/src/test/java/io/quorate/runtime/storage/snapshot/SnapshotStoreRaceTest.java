package io.quorate.runtime.storage.snapshot;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.storage.MemoryDisk;
import io.quorate.runtime.storage.memory.MemorySnapshotStore;
import io.quorate.runtime.storage.wal.Redundancy;
import java.io.IOException;

class SnapshotStoreRaceTest {

    @RaceTest(
            @Planted(
                    in = PublishedSnapshot.class,
                    right = "void retain() throws IOException { synchronized (readersLock) {",
                    wrong = "void retain() throws IOException { {"))
    void aHeldFileOutlivesItsReplacementButNotItsReaders() {
        explore(60, () -> {
            MemoryDisk disk = new MemoryDisk();
            replaceWhileRead(FileSnapshotStore.empty(disk, 0, Redundancy.NONE));
            check(disk.list().size() == 1, "only the current file is left");
        });
    }

    @RaceTest(
            @Planted(
                    in = MemorySnapshotStore.class,
                    right = "synchronized void makeCurrent",
                    wrong = "void makeCurrent"))
    void aHeldSnapshotInMemoryOutlivesItsReplacement() {
        explore(30, () -> replaceWhileRead(new MemorySnapshotStore()));
    }

    private static void replaceWhileRead(SnapshotStore store) throws Exception {
        SnapshotInfo first = publish(store, 1);
        SnapshotStore.Held early = store.hold(first);
        concurrently(
                () -> publish(store, 2),
                () -> {
                    check(early.read(0, 1).get(0) == 1, "it is unchanged");
                    early.close();
                },
                () -> {
                    try (SnapshotStore.Held late = store.hold(first)) {
                        check(late.read(0, 1).get(0) == 1, "it is unchanged");
                    } catch (IOException e) {
                        check(store.current().orElseThrow().position() == 2, "it is replaced");
                    }
                });
    }

    private static SnapshotInfo publish(SnapshotStore store, int position) throws IOException {
        try (SnapshotStore.Draft draft = store.create(position, Bytes.EMPTY)) {
            draft.out().write(position);
            return draft.publish();
        }
    }
}
