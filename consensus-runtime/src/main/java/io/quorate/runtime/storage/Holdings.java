package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The records and snapshots that a storage can give to a damaged peer, even if it is damaged too.
 */
public interface Holdings {

    /** The logs that are in use, and their formats. */
    SortedMap<Integer, LogFormat> formats();

    /** The LSN of the oldest record of a log. */
    long firstLsn(int log);

    /** The LSN of its newest durable record. */
    long lastLsn(int log);

    /** A record; empty if it is damaged or was released. */
    Optional<Bytes> record(int log, long lsn) throws IOException;

    /** The snapshots that belong to a log. */
    SnapshotStore snapshots(int log);
}
