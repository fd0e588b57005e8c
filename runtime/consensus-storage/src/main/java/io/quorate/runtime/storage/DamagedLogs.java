package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.platform.DiskFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Logs that have lost the commands of some records, as their repair reads them. */
public interface DamagedLogs {

    long firstLsn(int log);

    /** The outlines of all records of a log, including damaged records. */
    List<Bytes> outlines(int log);

    /** Whether a record was intact when the repair began. */
    boolean isIntact(int log, long lsn);

    /** Reads a record; empty if it is damaged. */
    Optional<Bytes> record(int log, long lsn) throws IOException;

    SnapshotStore snapshots(int log);

    /** A temporary file for commands fetched during the repair. */
    DiskFile scratch() throws IOException;

    /** Creates the error which reports that no repair is possible. */
    ConsensusException refusal(String why);
}
