package io.quorate.runtime.generation;

import io.quorate.api.Beginning;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Internal: the log and the snapshot with which an engine begins after a position.
 *
 * @param log the number of both in the storage
 * @hidden
 */
public record FirstStorage(int log, long position, Beginning beginning) {

    /**
     * Writes both, or completes them after a crash.
     *
     * @throws IOException if writing fails; the call can be retried
     */
    public void writeTo(Storage storage, JoinPoint.State state) throws IOException {
        createLog(storage.openLog(log, GenerationStorage.IGNORED));
        SnapshotStore snapshots = storage.snapshots(log);
        if (snapshots.current().isEmpty()) {
            try (SnapshotStore.Draft draft = snapshots.create(position, beginning.snapshotHeader())) {
                state.writeTo(draft.out());
                draft.publish();
            }
        }
    }

    /** Appends the initial records that an earlier, interrupted attempt has not written. */
    private void createLog(ReplicaLog opened) {
        String name = "the log that begins after position " + position;
        List<Bytes> records = beginning.records();
        List<Bytes> found = new ArrayList<>();
        try (opened) {
            opened.replay((lsn, record) -> found.add(record));
            int written = found.size();
            if (written > records.size() || !found.equals(records.subList(0, written))) {
                throw new ConsensusError.Corrupt(name, 0, "it was initialized differently").asException();
            }
            if (written < records.size()) {
                opened.append(records.subList(written, records.size()));
            }
        }
        if (opened.durableLsn() < opened.lastLsn()) {
            throw new ConsensusError.StorageFailed(name + " cannot be created").asException();
        }
    }
}
