package io.quorate.runtime.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.TransportLimits;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.snapshot.FileSnapshotStore;
import io.quorate.runtime.storage.snapshot.SnapshotStores;
import io.quorate.runtime.storage.wal.Redundancy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A file that cannot be held, kept or removed fails nothing but its own transfer. */
class TransferFailuresTest {
    private static final NodeId PEER = NodeId.of(2);

    private final TestDisk disk = new TestDisk();
    private final FileSnapshotStore store = FileSnapshotStore.empty(disk, 0, Redundancy.NONE);
    private final SnapshotSource source = new SnapshotSource(
            100,
            TransferBudget.of(0, TransportLimits.DEFAULT.queueBytesMax()),
            () -> 0,
            (delayNanos, task) -> task.run());

    private record Request(long position, long offset) implements ChunkRequest {}

    private void take(long position) throws IOException {
        try (SnapshotStore.Draft draft = store.create(position, Bytes.EMPTY)) {
            draft.out().write(new byte[100]);
            draft.publish();
        }
    }

    @Test
    void aSourceClosesAllReadersThoughTheirFilesCannotBeRemoved() throws IOException {
        for (int position = 1; position <= 2; position++) {
            take(position);
            assertThat(source.holdFor(NodeId.of(position), 0, store, position)).isPresent();
        }
        take(3);
        disk.lacksRoomForMetadata = true;

        source.close();

        assertThat(source.isIdle()).isTrue();
        assertThat(disk.list()).hasSize(3);
    }

    @Test
    void aSnapshotThatCannotBeHeldIsAnsweredWithoutBytes() throws IOException {
        take(1);
        SnapshotStores.closeAll(List.of(store));
        List<Bytes> answers = new ArrayList<>();

        source.serve(PEER, 0, store, new Request(1, 0), (offset, bytes) -> answers.add(bytes));

        assertThat(answers).containsExactly(Bytes.EMPTY);
        assertThat(source.isIdle()).isTrue();
    }

    @Test
    void aPartThatCannotBeKeptIsFetchedAgain() throws IOException {
        ChunkWriter writer = new ChunkWriter(store, new SnapshotInfo(1, Bytes.EMPTY, 100, 0), ChunkWriter.Task::run);
        writer.open();
        writer.write(0, Bytes.utf8("part"));
        disk.failAt(0);

        writer.close();

        writer.open();
        assertThat(writer.resumedBytes()).isZero();
    }
}
