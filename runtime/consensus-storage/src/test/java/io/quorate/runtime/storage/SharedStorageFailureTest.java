package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.ReplicaLog;
import io.quorate.runtime.storage.snapshot.SnapshotFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** A shared storage reports each change that its disk did not take. */
class SharedStorageFailureTest {

    private static final List<Bytes> RECORD = List.of(Bytes.utf8("x".repeat(10_000)));

    private final TestDisk disk = new TestDisk();
    private final SharedStorage storage = new SharedStorage(RepairableStorage.open(
            disk,
            WalNode.context(1, SharedStorage.OWNER, 16 << 10),
            this::runUnlessFull,
            WalNode.INCARNATION,
            SharedStorage.formats(engine -> Optional.empty()),
            repaired -> {}));

    @Test
    void recordsThatWaitForSpaceAreNotDurable() {
        int log = writtenLog();
        disk.full = true;

        assertFails(ConsensusError.DiskFull.class, "no space for the next segment", () -> {
            storage.appendDurably(log, RECORD);
            storage.appendDurably(log, RECORD);
        });
        assertThat(storage.failure()).isEmpty();
    }

    @Test
    void nothingIsReleasedIfTheManifestCannotBeWritten() {
        int log = writtenLog();
        disk.failAt(0);

        assertFails(
                ConsensusError.StorageFailed.class,
                "the manifest cannot be written",
                () -> storage.releaseDurably(log, 2));
        assertThat(storage.files().record(log, 1)).contains(RECORD.get(0));
    }

    @Test
    void anUnfinishedSnapshotOfADestroyedLogIsRemovedOrReported() {
        int kept = storage.allocate("toy");
        String stale = SnapshotFormat.receptionName(storage.allocate("toy"));
        disk.replace(stale, new byte[1]).replace(SnapshotFormat.receptionName(kept), new byte[1]);
        disk.failAt(0);
        assertFails(
                ConsensusError.StorageFailed.class,
                "unfinished snapshots cannot be removed",
                () -> storage.retainOnly(Set.of(kept)));

        storage.retainOnly(Set.of(kept));

        assertThat(disk.list()).doesNotContain(stale).contains(SnapshotFormat.receptionName(kept));
    }

    @Test
    void aLogWhoseFilesStayIsReported() {
        int log = writtenLog();
        storage.storage().snapshots(log);
        disk.failAt(0);

        assertFails(ConsensusError.StorageFailed.class, "cannot be removed", () -> storage.destroy(log));
    }

    @Test
    void anEngineGetsNoLogWhileTheListOfEnginesIsUnreadable() {
        disk.beforeSync = () -> {
            if (disk.list().contains("note-0")) {
                disk.unreadable("note-0", 0, Integer.MAX_VALUE);
            }
        };

        assertFails(
                ConsensusError.StorageFailed.class,
                "the list of engines cannot be read",
                () -> storage.allocate("toy"));
    }

    @Test
    void noTwoEnginesShareAKind() {
        for (int kind = 1; kind < SharedStorage.UNUSED; kind++) {
            assertThat(SharedStorage.kindOf(storage.allocate("toy-" + kind))).isEqualTo(kind);
        }

        assertFails(ConsensusError.Invalid.class, "too many", () -> storage.allocate("more"));
    }

    /** On a full disk the log retries without end. */
    private void runUnlessFull(Runnable task) {
        if (!disk.full) {
            task.run();
        }
    }

    private int writtenLog() {
        int number = storage.allocate("toy");
        try (ReplicaLog log = storage.storage().openLog(number, new WalNode.Log())) {
            log.append(RECORD);
        }
        return number;
    }

    private static void assertFails(Class<? extends ConsensusError> kind, String message, ThrowingCallable call) {
        assertThatThrownBy(call)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        ConsensusException.class, e -> assertThat(e.error()).isInstanceOf(kind));
    }
}
