package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A message between a damaged node and a peer. None binds its sender, and each may be repeated. */
sealed interface RepairMessage {

    /** The number of the log that it concerns. */
    int log();

    /** The commands of one epoch from one position to another, both included. */
    record Run(long first, long last, long epoch) {}

    /**
     * Asks for commands.
     *
     * @param fromLsn where the peer goes on searching its log; 0 for the beginning
     * @param snapshotMin the sender waits for a snapshot at this position or later; 0 if it does
     *     not
     */
    record Search(int log, long fromLsn, long snapshotMin, List<Run> runs)
            implements RepairMessage {}

    /**
     * Answers a search.
     *
     * @param nextLsn where the search goes on; 0 at the end of the log
     * @param snapshot the sender's snapshot
     */
    record Found(
            int log,
            long fromLsn,
            long nextLsn,
            Optional<SnapshotInfo> snapshot,
            SortedMap<CommandId, Bytes> commands)
            implements RepairMessage {}

    /** Asks for a piece of a snapshot. */
    record Fetch(int log, long position, long offset) implements RepairMessage {}

    /** Answers a fetch; without bytes if the snapshot is gone. */
    record Piece(int log, long position, long offset, Bytes bytes) implements RepairMessage {}
}
