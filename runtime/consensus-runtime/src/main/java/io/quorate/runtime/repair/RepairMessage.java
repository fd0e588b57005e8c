package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.transfer.ChunkRequest;
import io.quorate.runtime.transfer.SnapshotChunk;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A message between a damaged node and a peer. No message changes the consensus state of its sender, and every message
 * may be duplicated.
 */
sealed interface RepairMessage {

    /** The number of the log that is being repaired. */
    int log();

    /** A range of commands of one epoch, from position {@code first} to {@code last} inclusive. */
    record Run(long first, long last, long epoch) {}

    /**
     * Requests missing commands.
     *
     * @param fromLsn the LSN at which the receiver continues to search its log; 0 for the start
     * @param snapshotMin the lowest position of a snapshot that the sender wants; 0 if it wants none
     */
    record Search(int log, long fromLsn, long snapshotMin, List<Run> runs) implements RepairMessage {}

    /**
     * The response to a {@link Search}.
     *
     * @param nextLsn the {@code fromLsn} for the next request; 0 at the end of the log
     * @param snapshot the snapshot that the sender offers, if one was requested
     */
    record Found(
            int log, long fromLsn, long nextLsn, Optional<SnapshotInfo> snapshot, SortedMap<CommandId, Bytes> commands)
            implements RepairMessage {}

    /** Requests the chunk at {@code offset} of the snapshot at {@code position}. */
    record Fetch(int log, long position, long offset) implements RepairMessage, ChunkRequest {}

    /** The response to a {@link Fetch}. */
    record Chunk(int log, long position, long offset, Bytes bytes) implements RepairMessage, SnapshotChunk {}
}
