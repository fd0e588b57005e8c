package io.quorate.api;

import java.util.List;

/**
 * The initial content of a node's storage for a group that starts from an existing state, such as a backup, rather than
 * at position 0. If clients have seen numbers that the backup lacks, such as fencing tokens, {@code SavedCounter} says
 * where the state machine may continue.
 *
 * @param snapshotHeader the header of the snapshot that holds the state
 * @param records the first records of the log
 */
public record Beginning(Bytes snapshotHeader, List<Bytes> records) {
    public Beginning {
        records = List.copyOf(records);
    }
}
