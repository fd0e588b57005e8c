package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Read access to the records and snapshots that a storage can serve to a peer that is repairing its own storage. The
 * serving storage may be damaged too.
 */
public interface Holdings {

    /** The format of each log in use, by log number. */
    SortedMap<Integer, LogFormat> formats();

    /** The format of one log, as in {@link #formats}. */
    default Optional<LogFormat> format(int log) {
        return Optional.ofNullable(formats().get(log));
    }

    /** The LSN of the oldest record of a log. */
    long firstLsn(int log);

    /** The LSN of the newest durable record of a log. */
    long lastLsn(int log);

    /** Reads a record; empty if it is damaged or was released. */
    Optional<Bytes> record(int log, long lsn) throws IOException;

    /** The snapshots that belong to a log. */
    SnapshotStore snapshots(int log);
}
