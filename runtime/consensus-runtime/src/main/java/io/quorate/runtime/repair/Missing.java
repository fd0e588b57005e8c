package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.util.List;

/** What a {@link PeerSearch} fetches for one log. {@link RepairPlan} documents the methods. */
interface Missing {
    /** The log's number that is the same on all nodes; {@link LogDirectory} calls it the log's name. */
    int log();

    SnapshotStore snapshots();

    boolean lacksSnapshot();

    boolean isComplete();

    long snapshotMin();

    void onSnapshotFetched();

    List<RepairMessage.Run> missingRuns();

    boolean take(CommandId id, Bytes command) throws IOException;

    int fetchedCount();
}
