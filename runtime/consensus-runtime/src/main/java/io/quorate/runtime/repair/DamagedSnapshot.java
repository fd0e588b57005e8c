package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotStore;
import java.util.List;

/**
 * The snapshot of a log whose records are intact, while the snapshot itself is damaged. Any snapshot at the same or a
 * later position can replace it: the storage then looks as it does after a crash during a snapshot install.
 */
record DamagedSnapshot(int log, SnapshotStore snapshots) implements Missing {
    @Override
    public boolean lacksSnapshot() {
        return snapshots.isDamaged();
    }

    @Override
    public boolean isComplete() {
        return !lacksSnapshot();
    }

    @Override
    public long snapshotMin() {
        return snapshots.current().orElseThrow().position();
    }

    @Override
    public void onSnapshotFetched() {}

    @Override
    public List<RepairMessage.Run> missingRuns() {
        return List.of();
    }

    @Override
    public boolean take(CommandId id, Bytes command) {
        return false;
    }

    @Override
    public int fetchedCount() {
        return 0;
    }
}
